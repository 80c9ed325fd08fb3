name: probe-ignores-batch-size
summary: a known bug
seed: 45
cluster: { nodes: 3, config: { raft: { electionTimeout: 124.444ms, heartbeatTimeout: 78.981ms, voteGuard: known-leader, heartbeatInterval: 33.333ms, maxAppendEntries: 8, snapshotThreshold: 960, trailingLogs: 3, maxInflight: 3, maxPending: 1, maxSessions: 4, maxApplyBatch: 1, applyDelay: 7.051ms } } }
network: { latency: 3.469ms..24.003ms, clientLatency: 100us..6ms, loss: 2.5132%, duplicate: 5.4186% }
disk: { latency: 0s..10ms }
clocks: { drift: 500ppm }
workload: { clients: 4, rate: 0/s, keys: 3, attemptTimeout: 220.015ms, backoff: 50ms..200ms, patience: 25.621179s }
duration: 5.243265s
recovery: 0s
faults:
  - { at: 4.180582s, isolate: "@leader", for: 806.829ms }
  - { at: 4.382341s, transfer: {}, by: operator }
  - { at: 4.382341s, remove: ctrl1, by: operator }
  - { at: 4.439154s, crash: "@removed", for: 64.618ms }
requests:
  - { at: 4.192514s, client: client4, put: { key: 2, value: 4000019 } }
  - { at: 4.212015s, client: client1, get: { key: 2 } }
  - { at: 4.244423s, client: client4, cas: { key: 2, expected: 4000019, value: 4000020 } }
  - { at: 4.28041s, client: client2, put: { key: 0, value: 2000023 } }
  - { at: 4.320668s, client: client3, cas: { key: 1, value: 3000021 } }
  - { at: 4.458034s, client: client2, put: { key: 2, value: 2000024 } }
  - { at: 4.498246s, client: client2, get: { key: 2 } }
  - { at: 4.559802s, client: client1, put: { key: 1, value: 1000017 } }
  - { at: 4.572876s, client: client4, put: { key: 0, value: 4000021 } }
  - { at: 4.595215s, client: client4, put: { key: 1, value: 4000022 } }
  - { at: 4.613467s, client: client1, get: { key: 0 } }
  - { at: 4.642377s, client: client4, cas: { key: 1, expected: 4000023, value: 4000023 } }
  - { at: 4.659418s, client: client3, get: { key: 1 } }
  - { at: 4.687025s, client: client4, put: { key: 2, value: 4000024 } }
  - { at: 4.735973s, client: client1, put: { key: 1, value: 1000018 } }
  - { at: 4.74607s, client: client4, put: { key: 1, value: 4000025 } }
  - { at: 4.752868s, client: client2, get: { key: 1 } }
  - { at: 4.904931s, client: client3, cas: { key: 2, expected: 3000020, value: 3000022 } }
  - { at: 5.054203s, client: client4, put: { key: 2, value: 4000026 } }
  - { at: 5.104401s, client: client2, get: { key: 2 } }
  - { at: 5.114235s, client: client1, get: { key: 2 } }
  - { at: 5.174164s, client: client3, put: { key: 0, value: 3000023 } }
  - { at: 5.199684s, client: client4, put: { key: 0, value: 4000027 } }
properties: [ appends-are-bounded ]
