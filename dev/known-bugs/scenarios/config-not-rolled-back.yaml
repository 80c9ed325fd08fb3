name: config-not-rolled-back
summary: a known bug
seed: 35
cluster: { nodes: 3, config: { raft: { electionTimeout: 281.268ms, heartbeatTimeout: 268.788ms, leaderLeaseTimeout: 174.552ms, heartbeatInterval: 83.333ms, clockDriftBound: 50ppm, maxAppendEntries: 3, snapshotThreshold: 3, trailingLogs: 59, maxSessions: 1, applyDelay: 103.942ms } } }
network: { latency: 12.262ms, clientLatency: 100us..3.065ms }
disk: { latency: 1ms..18.558ms }
workload: { clients: 0, rate: 0/s, keys: 1, attemptTimeout: 1.54563s, backoff: 50ms..200ms, patience: 33.559917s }
duration: 4.260931s
recovery: 0s
faults:
  - { at: 1.183408s, crash: ctrl1, for: 713.01ms, afterSend: { message: append, n: 10 } }
  - { at: 1.183408s, isolate: ctrl3, for: 2.96509s, afterSend: { message: append, n: 1 } }
  - { at: 1.192728s, remove: ctrl2, by: operator }
  - { at: 1.807136s, diskSlow: { node: ctrl1, latency: 0s..160.041ms, for: 3.562544s } }
requests: []
properties: [ configuration-discipline ]
