image: ordeal/test-published/etcd-3.5
port: 2379
api: etcd-v3
peer: $node=http://$host:2380
command: >-
  --name=$node --data-dir=/data/etcd --initial-cluster=$all
  --listen-peer-urls=http://0.0.0.0:2380 --initial-advertise-peer-urls=http://$host:2380
  --listen-client-urls=http://0.0.0.0:2379 --advertise-client-urls=http://$host:2379
data: /data
ready: /health
leader: /metrics 200 (?s).*etcd_server_is_leader 1.*
