# Every field of a database.
java:
  jars: DRIVER
  main: org.h2.tools.Server
  arguments: -tcp -tcpAllowOthers -tcpPort $port -baseDir $data -ifNotExists
port: 9092
jdbc: jdbc:h2:tcp://$host:$port/./test
driver: [DRIVER]
isolation: read-committed
setup: CREATE TABLE stock (item varchar(100) PRIMARY KEY, pieces int)
read: SELECT pieces FROM stock WHERE item = $key
write: MERGE INTO stock KEY (item) VALUES ($key, $value)
cas: UPDATE stock SET pieces = $value WHERE item = $key AND pieces = $old
set:
  setup:
    - CREATE TABLE members (name varchar(100), element bigint)
    - CREATE INDEX by_name ON members (name)
  add: INSERT INTO members VALUES ($key, $value)
  read: SELECT element FROM members WHERE name = $key
ids:
  setup: CREATE SEQUENCE numbers
  generate: SELECT NEXT VALUE FOR numbers
