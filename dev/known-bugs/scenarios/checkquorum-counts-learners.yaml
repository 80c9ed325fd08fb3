name: checkquorum-counts-learners
summary: a known bug
seed: 6
cluster: { nodes: 3, config: { raft: { heartbeatTimeout: 977.453ms } } }
network: { order: fifo }
disk: { latency: 0s }
workload: { clients: 0, rate: 0/s }
duration: 1.605299s
recovery: 0s
faults:
  - { at: 1.505017s, demote: ctrl3, by: operator }
requests: []
properties: [ counts-only-members ]
