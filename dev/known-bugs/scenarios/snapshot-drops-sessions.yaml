name: snapshot-drops-sessions
summary: a known bug
seed: 1
cluster: { nodes: 1, config: { raft: { electionTimeout: 645.838ms, heartbeatTimeout: 977.453ms, heartbeatInterval: 195.49ms, clockDriftBound: 50ppm, reads: read-index, snapshotThreshold: 3, trailingLogs: 0, maxInflight: 1, maxApplyBatch: 1, applyDelay: 741us } } }
network: { latency: 2.631ms..35.372ms }
disk: { latency: 0s..10ms }
clocks: { drift: 50ppm }
workload: { clients: 1, rate: 0/s, keys: 1, attemptTimeout: 519.573ms, backoff: 50ms..200ms, patience: 20.710478s }
duration: 3.026333s
recovery: 0s
faults: []
requests:
  - { at: 683.77ms, client: client1, cas: { key: 2, expected: 1000001, value: 1000001 } }
  - { at: 3.010932s, client: client1, cas: { key: 0, value: 1000002 } }
properties: [ snapshot-sessions ]
