name: pre-vote-raises-term
summary: a known bug
seed: 38
cluster: { nodes: 2, config: { raft: { electionTimeout: 124.444ms, heartbeatTimeout: 78.981ms, voteGuard: known-leader, heartbeatInterval: 33.333ms, maxAppendEntries: 8, snapshotThreshold: 2, trailingLogs: 0, maxInflight: 3, maxPending: 1, maxSessions: 4, maxApplyBatch: 1, applyDelay: 7.051ms } } }
network: { latency: 3.469ms..24.003ms, clientLatency: 100us..6ms, loss: 2.5132%, duplicate: 5.4186% }
disk: { latency: 0s..10ms }
clocks: { drift: 500ppm }
workload: { clients: 4, rate: 0/s, keys: 3, attemptTimeout: 220.015ms, backoff: 50ms..200ms, patience: 25.621179s }
duration: 2.207559s
recovery: 0s
faults:
  - { at: 211.576ms, isolate: "@leader", for: 1.95441s }
requests:
  - { at: 73.676ms, client: client4, put: { key: 2, value: 4000010 } }
  - { at: 75.475ms, client: client2, put: { key: 1, value: 2000010 } }
  - { at: 90.053ms, client: client3, put: { key: 0, value: 3000011 } }
  - { at: 163.082ms, client: client1, put: { key: 2, value: 1000009 } }
  - { at: 181.278ms, client: client2, cas: { key: 2, expected: 2000008, value: 2000011 } }
  - { at: 205.347ms, client: client4, get: { key: 2 } }
  - { at: 243.359ms, client: client1, put: { key: 0, value: 1000010 } }
  - { at: 303.02ms, client: client3, get: { key: 2 } }
  - { at: 333.858ms, client: client4, put: { key: 2, value: 4000011 } }
  - { at: 397.53ms, client: client3, cas: { key: 2, expected: 3000009, value: 3000012 } }
properties: [ terms-rise-for-a-reason ]
