name: half-of-even-is-enough
summary: a known bug
seed: 1
cluster: { nodes: 4, config: { raft: { heartbeatTimeout: 977.453ms, reads: read-index } } }
network: { order: fifo }
disk: { latency: 0s }
workload: { clients: 1, rate: 0/s }
duration: 1.392731s
recovery: 0s
faults: []
requests:
  - { at: 1.374637s, client: client1, get: { key: 2 } }
properties: [ counts-only-members ]
