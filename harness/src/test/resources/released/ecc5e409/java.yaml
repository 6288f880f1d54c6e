# Every field of a store in Java.
java:
  jars: [CLASSES]
  main: io.ordeal.harness.cli.ReleasedStoreFilesTest$Configured
  arguments: $data/store.conf $node $others...
  properties: {store.number: $number}
  files: {store.conf: 'port=$port'}
port: 8080
ready: /keys/ready
read: GET /keys/$key
write: PUT /keys/$key $value
