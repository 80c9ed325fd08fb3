name: retry-applied-twice
summary: a known bug
seed: 97
cluster: { nodes: 3, config: { raft: { electionTimeout: 645.838ms, heartbeatTimeout: 977.453ms, heartbeatInterval: 195.49ms, clockDriftBound: 50ppm, reads: read-index, snapshotThreshold: 3, trailingLogs: 0, maxInflight: 1, maxApplyBatch: 1, applyDelay: 741us } } }
network: { latency: 2.631ms..35.372ms }
disk: { latency: 0s..10ms }
clocks: { drift: 50ppm }
workload: { clients: 1, rate: 0/s, keys: 1, attemptTimeout: 519.573ms, backoff: 50ms..200ms, patience: 20.710478s }
duration: 7.499907s
recovery: 0s
faults:
  - { at: 1.870728s, demote: ctrl3, by: client1 }
  - { at: 3.279451s, slow: { node: "@leader", latency: 0s..5.438375s, for: 619.325ms } }
requests:
  - { at: 168.91ms, client: client1, get: { key: 0 } }
  - { at: 1.159905s, client: client1, cas: { key: 3, expected: 1000015, value: 1000018 } }
  - { at: 1.359793s, client: client1, cas: { key: 1, expected: 1000010, value: 1000019 } }
  - { at: 2.517124s, client: client1, get: { key: 3 } }
  - { at: 3.498294s, client: client1, cas: { key: 2, value: 1000020 } }
  - { at: 4.315157s, client: client1, cas: { key: 3, expected: 1000018, value: 1000021 } }
  - { at: 5.633749s, client: client1, cas: { key: 1, expected: 1000019, value: 1000022 } }
  - { at: 6.530113s, client: client1, get: { key: 2 } }
properties: [ exactly-once ]
