name: join-remove-then-add
summary: a known bug
seed: 68
system: controllers
cluster: { nodes: 2, config: { raft: { heartbeatTimeout: 1.518461s } } }
network: { order: fifo }
disk: { groupCommit: true }
workload: { clients: 0, rate: 0/s }
duration: 3.978159s
recovery: 0s
faults:
  - { at: 3.409695s, demote: "@leader", by: operator }
requests: []
properties: [ join-atomic ]
