name: append-vouches-for-own-tail
summary: a known bug
seed: 77
cluster: { nodes: 3, config: { raft: { heartbeatTimeout: 903.692ms } } }
network: { order: fifo }
workload: { clients: 0, rate: 0/s }
duration: 5.239685s
recovery: 0s
faults:
  - { at: 0s, after: elected, isolate: "@actor", for: 3.30377s }
requests: []
properties: [ match-index-sound ]
