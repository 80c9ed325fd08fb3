name: overtaken-transfer-vote-ignored
summary: a known bug
seed: 65
cluster: { nodes: 7, spares: 1, config: { raft: { electionTimeout: 60ms, heartbeatTimeout: 40ms, heartbeatInterval: 20ms, clockDriftBound: 50000ppm, reads: read-index, maxAppendEntries: 4, trailingLogs: 0, maxInflight: 3, maxPending: 3, maxApplyBatch: 3 } } }
network: { latency: 1.234ms..14.453ms, duplicate: 3.4016% }
disk: { latency: 0s..10ms }
clocks: { drift: 50000ppm }
workload: { clients: 0, rate: 0/s, keys: 1, attemptTimeout: 259.904ms, backoff: 50ms..200ms, patience: 15.396311s }
duration: 1.387676s
recovery: 0s
faults:
  - { at: 806.962ms, isolate: "@leader", for: 107.677ms }
  - { at: 814.114ms, crash: "@follower", for: 9.239ms }
  - { at: 888.778ms, transfer: {}, by: operator }
  - { at: 1.085327s, start: ctrl8 }
requests: []
properties: [ transfers-are-prompt ]
