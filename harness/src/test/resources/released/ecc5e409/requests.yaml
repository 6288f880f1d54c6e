# Every kind of data, by HTTP.
image: shop:1
port: 8080
queue:
  enqueue: POST /queues/$key $value
  dequeue: {request: POST /queues/$key/take, value: /message/body, absent: 204}
  acknowledge: DELETE /queues/$key/messages/${/message/id}
set:
  add: POST /sets/$key $value
  read: {request: GET /sets/$key, value: /items/*/id}
counter:
  add: POST /counters/$key $value
  read: GET /counters/$key
ids:
  generate: POST /ids
mutex:
  acquire: {request: POST /locks/$key/$client, value: /token, refused: 409}
  release: DELETE /locks/$key/$client
log:
  append: {request: POST /logs/$key $value, value: /offset}
  poll: {request: 'GET /logs/$key?from=$offset', value: [/entries/*/offset, /entries/*/value]}
bank:
  open: PUT /accounts/$account $amount
  transfer: {request: POST /transfers/$from/$to $amount, refused: 412}
  read: GET /accounts
txn:
  read: '{"get": "$key"}'
  append: '{"push": "$key", "value": $value}'
  commit: {request: 'POST /txn [$steps]', value: /results/*/list, refused: 409}
