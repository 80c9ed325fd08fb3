name: learner-keeps-its-leader
summary: a known bug
seed: 63
cluster: { nodes: 2, config: { raft: { electionTimeout: 645.838ms, heartbeatTimeout: 977.453ms, heartbeatInterval: 195.49ms, clockDriftBound: 50ppm, reads: read-index, snapshotThreshold: 2, trailingLogs: 0, maxInflight: 1, maxApplyBatch: 1, applyDelay: 741us } } }
network: { latency: 2.631ms..35.372ms }
disk: { latency: 0s..10ms }
clocks: { drift: 50ppm }
workload: { clients: 0, rate: 0/s, keys: 1, attemptTimeout: 519.573ms, backoff: 50ms..200ms, patience: 20.710478s }
duration: 6.24195s
recovery: 0s
faults:
  - { at: 2.731267s, demote: ctrl1, by: operator }
  - { at: 3.348083s, isolate: ctrl1, for: 27.425388s }
requests: []
properties: [ stands-when-leader-is-silent ]
