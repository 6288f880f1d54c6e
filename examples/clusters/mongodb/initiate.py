"""Makes a replica set of the members in the argument, which has commas between them. Runs beside one of them."""
import sys

from pymongo import MongoClient

members = sys.argv[1].split(",")
MongoClient("localhost", directConnection=True).admin.command("replSetInitiate", {
    "_id": "shop",
    "members": [{"_id": number, "host": host} for number, host in enumerate(members)],
    "settings": {"electionTimeoutMillis": 4000, "heartbeatIntervalMillis": 1000},
})
# Returns once there is a primary, and all members follow it.
MongoClient(members, replicaSet="shop", w=len(members)).test.create_collection("keys")
