name: configuration-not-held-back
summary: a known bug
seed: 89
cluster: { nodes: 3, config: { raft: { heartbeatTimeout: 1.277691s } } }
network: { order: fifo }
disk: { latency: 0s }
workload: { clients: 0, rate: 0/s }
duration: 2.508186s
recovery: 0s
faults:
  - { at: 2.500707s, demote: ctrl1, by: operator }
requests: []
properties: [ vote-kept-until-committed ]
