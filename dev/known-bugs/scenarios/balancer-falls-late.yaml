name: balancer-falls-late
summary: a known bug
seed: 46
system: controllers
cluster: { nodes: 2 }
network: { order: fifo }
disk: { latency: 0s, groupCommit: true }
workload: { clients: 0, rate: 0/s, through: balancer }
balancer: { inter: 500ms, fall: 2, rise: 1, timeout: 806.108ms, handshakes: true, mode: tcp, shutdownSessions: true }
duration: 10.191325s
recovery: 0s
faults:
  - { at: 9.495628s, transfer: { to: "@follower" }, by: operator }
requests: []
properties: [ balancer-counts ]
