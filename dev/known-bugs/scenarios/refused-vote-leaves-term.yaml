name: refused-vote-leaves-term
summary: a known bug
seed: 55
cluster: { nodes: 3, config: { raft: { electionTimeout: 1.354183s, heartbeatTimeout: 903.692ms, heartbeatInterval: 331.401ms, maxAppendEntries: 2, snapshotThreshold: 4, trailingLogs: 2, maxInflight: 1 } } }
network: { latency: 100ms..200ms, clientLatency: 1ms..5ms }
disk: { latency: 0s..10ms }
workload: { clients: 3, rate: 0/s, keys: 3, attemptTimeout: 1.354183s, backoff: 50ms..200ms }
duration: 11.513417s
recovery: 0s
faults:
  - { at: 0s, isolate: "@leader", for: 3.553258s }
  - { at: 3.436052s, pause: { node: "@leader", for: 3.995924s } }
requests:
  - { at: 2.432ms, client: client3, get: { key: 2 } }
  - { at: 6.603ms, client: client1, put: { key: 1, value: 1000011 } }
  - { at: 109.148ms, client: client1, put: { key: 2, value: 1000012 } }
  - { at: 228.278ms, client: client2, put: { key: 0, value: 2000016 } }
  - { at: 565.293ms, client: client3, get: { key: 0 } }
  - { at: 683.839ms, client: client1, get: { key: 1 } }
  - { at: 689.241ms, client: client3, put: { key: 0, value: 3000025 } }
  - { at: 690.168ms, client: client2, get: { key: 0 } }
  - { at: 788.768ms, client: client1, put: { key: 1, value: 1000013 } }
  - { at: 809.04ms, client: client3, put: { key: 0, value: 3000026 } }
  - { at: 851.107ms, client: client2, cas: { key: 2, expected: 2000012, value: 2000017 } }
  - { at: 921.966ms, client: client1, put: { key: 2, value: 1000014 } }
  - { at: 1.114793s, client: client3, cas: { key: 2, expected: 3000027, value: 3000027 } }
  - { at: 1.336015s, client: client3, put: { key: 0, value: 3000028 } }
  - { at: 1.468098s, client: client2, get: { key: 0 } }
  - { at: 1.473637s, client: client3, put: { key: 0, value: 3000029 } }
  - { at: 1.508585s, client: client1, get: { key: 0 } }
  - { at: 1.939563s, client: client3, get: { key: 2 } }
  - { at: 1.958795s, client: client1, cas: { key: 2, expected: 1000014, value: 1000015 } }
  - { at: 2.073381s, client: client3, put: { key: 0, value: 3000030 } }
  - { at: 2.100128s, client: client2, get: { key: 2 } }
  - { at: 2.455654s, client: client3, get: { key: 1 } }
  - { at: 2.668019s, client: client1, get: { key: 0 } }
  - { at: 2.682266s, client: client3, put: { key: 1, value: 3000031 } }
  - { at: 2.778202s, client: client2, put: { key: 0, value: 2000018 } }
properties: [ follows-later-terms ]
