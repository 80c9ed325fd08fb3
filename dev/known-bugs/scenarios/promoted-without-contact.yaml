name: promoted-without-contact
summary: a known bug
seed: 1
cluster: { nodes: 1, spares: 1, config: { raft: { heartbeatTimeout: 500ms, maxAppendEntries: 1, maxInflight: 100 } } }
network: { latency: 5ms }
disk: { latency: 10ms }
workload: { clients: 8, rate: 15/s, mix: { put: 1 } }
duration: 10s
recovery: 0s
faults:
  - { at: 5s, start: ctrl2 }
  - { at: 6s, join: { node: ctrl2 } }
properties: [ leader-stays ]
