name: deposed-leader-knows-best
summary: a known bug
seed: 17
system: controllers
cluster: { nodes: 3, config: { raft: { heartbeatTimeout: 1s, voteGuard: timeout, heartbeatInterval: 500ms } } }
network: { order: fifo }
disk: { groupCommit: true }
workload: { clients: 0, rate: 0/s }
duration: 16.005001s
recovery: 0s
faults:
  - { at: 15s, isolate: ctrl1, for: 8s }
  - { at: 16s, transfer: { to: ctrl1 }, by: operator }
requests: []
properties: [ transfer-moves-leadership ]
