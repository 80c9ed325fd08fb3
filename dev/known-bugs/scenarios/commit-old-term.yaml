name: commit-old-term
summary: a known bug
seed: 34
cluster: { nodes: 2, config: { raft: { electionTimeout: 124.444ms, heartbeatTimeout: 78.981ms, voteGuard: known-leader, heartbeatInterval: 33.333ms, maxAppendEntries: 8, snapshotThreshold: 960, trailingLogs: 3, maxInflight: 3, maxPending: 1, maxSessions: 4, maxApplyBatch: 1, applyDelay: 7.051ms } } }
network: { latency: 3.469ms..24.003ms, clientLatency: 100us..6ms, loss: 2.5132%, duplicate: 5.4186% }
disk: { latency: 0s..10ms }
clocks: { drift: 500ppm }
workload: { clients: 4, rate: 0/s, keys: 3, attemptTimeout: 220.015ms, backoff: 50ms..200ms, patience: 25.621179s }
duration: 851.157ms
recovery: 0s
faults:
  - { at: 203.425ms, slow: { node: "@leader", latency: 0s..95.937ms, for: 131.229ms } }
requests:
  - { at: 106.797ms, client: client1, get: { key: 0 } }
  - { at: 143.74ms, client: client2, put: { key: 0, value: 2000001 } }
  - { at: 180.475ms, client: client3, put: { key: 1, value: 3000001 } }
  - { at: 193.207ms, client: client2, cas: { key: 2, value: 2000002 } }
  - { at: 246.054ms, client: client4, put: { key: 0, value: 4000001 } }
  - { at: 310.024ms, client: client3, put: { key: 1, value: 3000002 } }
  - { at: 345.779ms, client: client1, put: { key: 0, value: 1000001 } }
properties: [ commit-own-term ]
