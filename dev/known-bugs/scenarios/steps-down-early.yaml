name: steps-down-early
summary: a known bug
seed: 68
cluster: { nodes: 3, config: { raft: { electionTimeout: 645.838ms, heartbeatTimeout: 977.453ms, heartbeatInterval: 195.49ms, clockDriftBound: 50ppm, reads: read-index, snapshotThreshold: 3, trailingLogs: 0, maxInflight: 1, maxApplyBatch: 1, applyDelay: 741us } } }
network: { latency: 2.631ms..35.372ms }
disk: { latency: 0s..10ms }
clocks: { drift: 50ppm }
workload: { clients: 0, rate: 0/s, keys: 1, attemptTimeout: 519.573ms, backoff: 50ms..200ms, patience: 20.710478s }
duration: 8.377739s
recovery: 0s
faults:
  - { at: 1.662563s, demote: ctrl3, by: operator }
  - { at: 3.310718s, slow: { link: { from: "@follower", to: "@leader" }, latency: 0s..2.019899s, for: 1.820439s } }
requests: []
properties: [ elections-are-prompt ]
