name: readd-same-id-wiped-disk
summary: a known bug
seed: 1
cluster: { nodes: 3, config: { raft: { electionTimeout: 306.255ms, heartbeatTimeout: 355.538ms } } }
network: { latency: 1ms..20ms }
disk: { latency: 0s..5ms }
workload: { clients: 2, rate: 0/s, keys: 2, attemptTimeout: 306.255ms, backoff: 50ms..200ms }
duration: 7.034393s
recovery: 0s
faults:
  - { at: 687.872ms, partition: [ [ ctrl3 ], [ ctrl2, ctrl1 ] ], for: 3.554377s }
  - { at: 2.922072s, diskWipe: { node: ctrl1, for: 2.610343s } }
  - { at: 3.878025s, isolate: ctrl3, for: 2.609977s }
  - { at: 5.524039s, partition: [ [ ctrl2 ], [ ctrl3, ctrl1 ] ], for: 2.606212s }
  - { at: 6.252502s, diskWipe: { node: ctrl1, for: 313.96ms } }
requests:
  - { at: 132.301ms, client: client2, put: { key: 0, value: 2000001 } }
  - { at: 191.434ms, client: client1, cas: { key: 1, expected: 1000001, value: 1000001 } }
  - { at: 384.855ms, client: client1, get: { key: 1 } }
  - { at: 385.978ms, client: client2, get: { key: 1 } }
  - { at: 575.878ms, client: client2, cas: { key: 1, value: 2000002 } }
  - { at: 684.223ms, client: client1, get: { key: 0 } }
  - { at: 687.765ms, client: client2, cas: { key: 0, expected: 2000001, value: 2000003 } }
  - { at: 842.966ms, client: client1, put: { key: 0, value: 1000002 } }
  - { at: 1.00364s, client: client1, get: { key: 0 } }
  - { at: 1.056988s, client: client2, get: { key: 0 } }
  - { at: 1.197276s, client: client1, get: { key: 1 } }
  - { at: 1.363053s, client: client2, cas: { key: 0, value: 2000004 } }
  - { at: 1.411348s, client: client1, get: { key: 0 } }
  - { at: 1.596101s, client: client2, cas: { key: 0, expected: 2000004, value: 2000005 } }
  - { at: 1.700042s, client: client1, get: { key: 1 } }
  - { at: 1.905086s, client: client2, get: { key: 0 } }
  - { at: 1.953843s, client: client1, put: { key: 0, value: 1000003 } }
  - { at: 2.101192s, client: client2, cas: { key: 1, expected: 2000002, value: 2000006 } }
  - { at: 2.262598s, client: client1, get: { key: 0 } }
  - { at: 2.443511s, client: client2, get: { key: 1 } }
  - { at: 2.517483s, client: client1, get: { key: 0 } }
  - { at: 2.696956s, client: client1, get: { key: 0 } }
  - { at: 2.714064s, client: client2, get: { key: 1 } }
  - { at: 2.924349s, client: client2, get: { key: 0 } }
properties: [ vote-sound ]
