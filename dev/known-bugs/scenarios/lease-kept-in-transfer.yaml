name: lease-kept-in-transfer
summary: a known bug
seed: 6
cluster: { nodes: 2, config: { raft: { heartbeatTimeout: 977.453ms } } }
network: { order: fifo }
disk: { latency: 0s }
workload: { clients: 0, rate: 0/s }
duration: 3.011224s
recovery: 0s
faults:
  - { at: 3.010034s, remove: ctrl2, by: operator }
requests: []
properties: [ transfers-when-caught-up ]
