name: lease-survives-transfer
summary: a known bug
seed: 1
cluster: { nodes: 2, config: { raft: { electionTimeout: 3.96313s, heartbeatTimeout: 5.139662s, voteGuard: known-leader, heartbeatInterval: 2.569831s, clockDriftBound: 50000ppm, maxAppendEntries: 1, snapshotThreshold: 1, trailingLogs: 3, maxInflight: 110, maxPending: 4 } } }
network: { latency: 50ms..200ms, clientLatency: 100us..50ms, duplicate: 4.8192% }
disk: { latency: 0s..10ms }
clocks: { drift: 50000ppm }
workload: { clients: 5, rate: 0/s, keys: 1, attemptTimeout: 4.963776s, backoff: 50ms..200ms, patience: 34.746432s }
duration: 9.928833s
recovery: 0s
faults:
  - { at: 9.344252s, transfer: {}, by: operator }
requests:
  - { at: 1.145782s, client: client4, cas: { key: 0, expected: 5000021, value: 5000022 } }
  - { at: 1.415309s, client: client3, get: { key: 0 } }
  - { at: 1.589107s, client: client2, cas: { key: 0, expected: 2000021, value: 2000021 } }
  - { at: 1.676812s, client: client3, cas: { key: 0, expected: 3000011, value: 3000012 } }
  - { at: 1.742271s, client: client1, get: { key: 0 } }
  - { at: 1.800008s, client: client4, cas: { key: 0, expected: 5000023, value: 5000023 } }
  - { at: 2.115592s, client: client1, cas: { key: 0, expected: 1000017, value: 1000018 } }
  - { at: 2.185666s, client: client4, cas: { key: 0, expected: 5000023, value: 5000024 } }
  - { at: 2.631101s, client: client1, cas: { key: 0, expected: 1000018, value: 1000019 } }
  - { at: 2.829237s, client: client1, cas: { key: 0, value: 1000020 } }
  - { at: 3.76988s, client: client3, get: { key: 0 } }
  - { at: 3.870098s, client: client4, cas: { key: 0, expected: 5000024, value: 5000025 } }
  - { at: 4.27596s, client: client4, cas: { key: 0, expected: 5000025, value: 5000026 } }
  - { at: 4.375849s, client: client5, cas: { key: 0, expected: 6000018, value: 6000019 } }
  - { at: 4.556412s, client: client2, get: { key: 0 } }
  - { at: 4.7443s, client: client5, cas: { key: 0, expected: 6000019, value: 6000020 } }
properties: [ reads-by-lease ]
