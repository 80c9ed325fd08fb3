name: lost-proposal-refused-for-certain
summary: a known bug
seed: 55
cluster: { nodes: 2, config: { raft: { electionTimeout: 124.444ms, heartbeatTimeout: 78.981ms, voteGuard: known-leader, heartbeatInterval: 33.333ms, maxAppendEntries: 8, snapshotThreshold: 4, trailingLogs: 0, maxInflight: 3, maxPending: 1, maxSessions: 4, maxApplyBatch: 1, applyDelay: 7.051ms } } }
network: { latency: 3.469ms..24.003ms, clientLatency: 100us..6ms, loss: 2.5132%, duplicate: 5.4186% }
disk: { latency: 0s..10ms }
clocks: { drift: 500ppm }
workload: { clients: 4, rate: 0/s, keys: 3, attemptTimeout: 220.015ms, backoff: 50ms..200ms, patience: 25.621179s }
duration: 713.182ms
recovery: 0s
faults:
  - { at: 262.333ms, isolate: "@leader", for: 162.868ms }
requests:
  - { at: 154.814ms, client: client1, put: { key: 2, value: 1000002 } }
  - { at: 170.79ms, client: client2, put: { key: 0, value: 2000003 } }
  - { at: 178.386ms, client: client3, cas: { key: 0, value: 3000003 } }
  - { at: 287.648ms, client: client4, get: { key: 0 } }
  - { at: 361.141ms, client: client1, put: { key: 1, value: 1000003 } }
  - { at: 396.809ms, client: client2, cas: { key: 2, expected: 2000002, value: 2000004 } }
  - { at: 499.406ms, client: client4, put: { key: 1, value: 4000002 } }
  - { at: 539.568ms, client: client3, get: { key: 1 } }
properties: [ refused-has-no-effect ]
