image: etcd:3.5
port: 2379
api: etcd-v3
peer: $node=http://$host:2380
command: --name=$node --initial-cluster=$all
ready: /health
leader: /metrics 200 (?s).*etcd_server_is_leader 1.*
