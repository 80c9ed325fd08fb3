name: read-before-applied
summary: a known bug
seed: 64
cluster: { nodes: 1, config: { raft: { electionTimeout: 124.444ms, heartbeatTimeout: 78.981ms, voteGuard: known-leader, heartbeatInterval: 33.333ms, maxAppendEntries: 8, snapshotThreshold: 960, trailingLogs: 3, maxInflight: 3, maxPending: 1, maxSessions: 4, maxApplyBatch: 1, applyDelay: 7.051ms } } }
network: { latency: 3.469ms..24.003ms, clientLatency: 100us..6ms, loss: 2.5132%, duplicate: 5.4186% }
disk: { latency: 0s..10ms }
clocks: { drift: 500ppm }
workload: { clients: 4, rate: 0/s, keys: 3, attemptTimeout: 220.015ms, backoff: 50ms..200ms, patience: 25.621179s }
duration: 1.536686s
recovery: 0s
faults:
  - { at: 271.935ms, crash: "@leader", for: 1.083454s }
requests:
  - { at: 78.486ms, client: client2, cas: { key: 0, expected: 2000009, value: 2000022 } }
  - { at: 103.426ms, client: client3, put: { key: 2, value: 3000020 } }
  - { at: 325.655ms, client: client4, put: { key: 2, value: 4000019 } }
  - { at: 345.156ms, client: client1, get: { key: 2 } }
  - { at: 377.564ms, client: client4, cas: { key: 2, expected: 4000019, value: 4000020 } }
  - { at: 413.551ms, client: client2, put: { key: 0, value: 2000023 } }
  - { at: 453.809ms, client: client3, cas: { key: 1, value: 3000021 } }
  - { at: 591.175ms, client: client2, put: { key: 2, value: 2000024 } }
  - { at: 631.387ms, client: client2, get: { key: 2 } }
  - { at: 692.943ms, client: client1, put: { key: 1, value: 1000017 } }
  - { at: 706.017ms, client: client4, put: { key: 0, value: 4000021 } }
  - { at: 728.356ms, client: client4, put: { key: 1, value: 4000022 } }
  - { at: 746.608ms, client: client1, get: { key: 0 } }
  - { at: 775.518ms, client: client4, cas: { key: 1, expected: 4000023, value: 4000023 } }
  - { at: 792.559ms, client: client3, get: { key: 1 } }
  - { at: 820.166ms, client: client4, put: { key: 2, value: 4000024 } }
  - { at: 869.114ms, client: client1, put: { key: 1, value: 1000018 } }
  - { at: 879.211ms, client: client4, put: { key: 1, value: 4000025 } }
  - { at: 886.009ms, client: client2, get: { key: 1 } }
  - { at: 1.038072s, client: client3, cas: { key: 2, expected: 3000020, value: 3000022 } }
  - { at: 1.187344s, client: client4, put: { key: 2, value: 4000026 } }
  - { at: 1.237542s, client: client2, get: { key: 2 } }
  - { at: 1.247376s, client: client1, get: { key: 2 } }
  - { at: 1.307305s, client: client3, put: { key: 0, value: 3000023 } }
  - { at: 1.332825s, client: client4, put: { key: 0, value: 4000027 } }
  - { at: 1.415968s, client: client2, put: { key: 0, value: 2000025 } }
  - { at: 1.494436s, client: client1, cas: { key: 2, expected: 1000011, value: 1000019 } }
  - { at: 1.499316s, client: client3, put: { key: 0, value: 3000024 } }
properties: [ read-index-sound ]
