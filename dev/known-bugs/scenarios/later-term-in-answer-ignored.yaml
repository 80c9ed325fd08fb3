name: later-term-in-answer-ignored
summary: a known bug
seed: 46
cluster: { nodes: 3, config: { raft: { electionTimeout: 124.444ms, heartbeatTimeout: 78.981ms, voteGuard: known-leader, heartbeatInterval: 33.333ms, maxAppendEntries: 8, snapshotThreshold: 960, trailingLogs: 3, maxInflight: 3, maxPending: 1, maxSessions: 4, maxApplyBatch: 1, applyDelay: 7.051ms } } }
network: { latency: 3.469ms..24.003ms, clientLatency: 100us..6ms, loss: 2.5132%, duplicate: 5.4186% }
disk: { latency: 0s..10ms }
clocks: { drift: 500ppm }
workload: { clients: 4, rate: 0/s, keys: 3, attemptTimeout: 220.015ms, backoff: 50ms..200ms, patience: 25.621179s }
duration: 389.2ms
recovery: 0s
faults:
  - { at: 262.701ms, remove: ctrl1, by: client4 }
requests:
  - { at: 59.854ms, client: client1, cas: { key: 2, expected: 1000034, value: 1000042 } }
  - { at: 163.463ms, client: client3, put: { key: 1, value: 3000042 } }
  - { at: 211.193ms, client: client3, get: { key: 0 } }
  - { at: 240.253ms, client: client2, put: { key: 1, value: 2000047 } }
  - { at: 331.153ms, client: client4, cas: { key: 2, expected: 4000049, value: 4000049 } }
properties: [ follows-later-terms ]
