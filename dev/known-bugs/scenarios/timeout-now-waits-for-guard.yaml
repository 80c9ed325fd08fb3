name: timeout-now-waits-for-guard
summary: a known bug
seed: 6
cluster: { nodes: 2, config: { raft: { electionTimeout: 645.838ms, heartbeatTimeout: 977.453ms, heartbeatInterval: 195.49ms, clockDriftBound: 50ppm, reads: read-index, snapshotThreshold: 2, trailingLogs: 0, maxInflight: 1, maxApplyBatch: 1, applyDelay: 741us } } }
network: { latency: 2.631ms..35.372ms }
disk: { latency: 0s..10ms }
clocks: { drift: 50ppm }
workload: { clients: 0, rate: 0/s, keys: 1, attemptTimeout: 519.573ms, backoff: 50ms..200ms, patience: 20.710478s }
duration: 3.102594s
recovery: 0s
faults:
  - { at: 3.010034s, remove: ctrl2, by: operator }
requests: []
properties: [ transfers-are-prompt ]
