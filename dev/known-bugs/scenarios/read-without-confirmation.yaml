name: read-without-confirmation
summary: a known bug
seed: 1
cluster: { nodes: 2, config: { raft: { heartbeatTimeout: 977.453ms, reads: read-index, maxInflight: 1 } } }
workload: { clients: 1, rate: 0/s }
duration: 1.408978s
recovery: 0s
faults: []
requests:
  - { at: 1.374637s, client: client1, get: { key: 2 } }
properties: [ reads-by-lease ]
