name: stale-leader-untold
summary: a known bug
seed: 43
cluster: { nodes: 3, config: { raft: { electionTimeout: 645.838ms, heartbeatTimeout: 977.453ms, heartbeatInterval: 195.49ms, clockDriftBound: 50ppm, reads: read-index, snapshotThreshold: 1, trailingLogs: 0, maxInflight: 1, maxApplyBatch: 1, applyDelay: 741us } } }
network: { latency: 2.631ms..35.372ms }
disk: { latency: 0s..10ms }
clocks: { drift: 50ppm }
workload: { clients: 0, rate: 0/s, keys: 1, attemptTimeout: 519.573ms, backoff: 50ms..200ms, patience: 20.710478s }
duration: 11.152009s
recovery: 0s
faults:
  - { at: 2.44411s, slow: { link: { from: "@leader", to: "@follower" }, latency: 0s..2.019899s, for: 5.461317s } }
  - { at: 3.81439s, crash: "@follower", for: 1.411897s }
  - { at: 6.289855s, transfer: {}, by: operator }
requests: []
properties: [ tells-stale-leaders ]
