"""Reads and writes keys with MongoDB's own driver, which finds the primary. The argument is a connection string."""
import json
import sys

from pymongo import MongoClient, monitoring
from pymongo.errors import PyMongoError, ServerSelectionTimeoutError


class Answers(monitoring.CommandListener):
    """Remembers the address of the member that got the last command."""
    host = None

    def started(self, event):
        self.host = event.connection_id[0]

    def succeeded(self, event):
        pass

    def failed(self, event):
        pass


answers = Answers()
client = MongoClient(sys.argv[1], event_listeners=[answers], retryWrites=False, retryReads=False,
                     heartbeatFrequencyMS=1000, connectTimeoutMS=1000, serverSelectionTimeoutMS=500,
                     socketTimeoutMS=1400)
keys = client.test.keys


def perform(f, key, value):
    if f == "leader":
        return {"ok": client.primary and client.primary[0]}
    if f == "read":
        return {"ok": (keys.find_one(key) or {}).get("value")}
    if f == "write":
        keys.update_one({"_id": key}, {"$set": {"value": value}}, upsert=True)
        return {"ok": None}
    matched = keys.update_one({"_id": key, "value": value[0]}, {"$set": {"value": value[1]}}).matched_count
    return {"ok": None} if matched else {"fail": "the key has another value"}


print("connected", flush=True)
for line in sys.stdin:
    op = json.loads(line)
    answers.host = None
    try:
        answer = perform(op["f"], op.get("key"), op.get("value"))
    except PyMongoError as error:
        unsent = isinstance(error, ServerSelectionTimeoutError)
        answer = {"fail" if unsent or op["f"] == "read" else "info": type(error).__name__}
    print(json.dumps(answer | {"node": answers.host}), flush=True)
