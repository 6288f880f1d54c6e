# A client program, and several versions.
versions: [shop:1, build: .]
downgrades: false
port: 6379
client: [python3, client.py, $host, $port, $node, $number]
cas: true
