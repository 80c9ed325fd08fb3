name: no-up-to-date-check
summary: a known bug
seed: 78
cluster: { nodes: 3, config: { raft: { electionTimeout: 124.444ms, heartbeatTimeout: 78.981ms, voteGuard: known-leader, heartbeatInterval: 33.333ms, maxAppendEntries: 8, snapshotThreshold: 960, trailingLogs: 3, maxInflight: 3, maxPending: 1, maxSessions: 4, maxApplyBatch: 1, applyDelay: 7.051ms } } }
network: { latency: 3.469ms..24.003ms, clientLatency: 100us..6ms, loss: 2.5132%, duplicate: 5.4186% }
disk: { latency: 0s..10ms }
clocks: { drift: 500ppm }
workload: { clients: 4, rate: 0/s, keys: 3, attemptTimeout: 220.015ms, backoff: 50ms..200ms, patience: 25.621179s }
duration: 969.03ms
recovery: 0s
faults:
  - { at: 406.85ms, crash: ctrl1, for: 406.85ms }
  - { at: 425.93ms, crash: ctrl1, for: 86.52ms }
  - { at: 502.328ms, crash: "@leader", for: 340.473ms }
requests:
  - { at: 106.797ms, client: client1, get: { key: 0 } }
  - { at: 143.74ms, client: client2, put: { key: 0, value: 2000001 } }
  - { at: 180.475ms, client: client3, put: { key: 1, value: 3000001 } }
  - { at: 193.207ms, client: client2, cas: { key: 2, value: 2000002 } }
  - { at: 246.054ms, client: client4, put: { key: 0, value: 4000001 } }
  - { at: 310.024ms, client: client3, put: { key: 1, value: 3000002 } }
  - { at: 345.779ms, client: client1, put: { key: 0, value: 1000001 } }
  - { at: 501.371ms, client: client1, put: { key: 2, value: 1000002 } }
  - { at: 517.347ms, client: client2, put: { key: 0, value: 2000003 } }
  - { at: 524.943ms, client: client3, cas: { key: 0, value: 3000003 } }
  - { at: 634.205ms, client: client4, get: { key: 0 } }
  - { at: 707.698ms, client: client1, put: { key: 1, value: 1000003 } }
  - { at: 743.366ms, client: client2, cas: { key: 2, expected: 2000002, value: 2000004 } }
  - { at: 845.963ms, client: client4, put: { key: 1, value: 4000002 } }
  - { at: 886.125ms, client: client3, get: { key: 1 } }
properties: [ votes-for-up-to-date ]
