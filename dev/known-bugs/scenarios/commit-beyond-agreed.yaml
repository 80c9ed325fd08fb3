name: commit-beyond-agreed
summary: a known bug
seed: 2
cluster: { nodes: 3, config: { raft: { electionTimeout: 1.354183s, heartbeatTimeout: 903.692ms, heartbeatInterval: 331.401ms, maxAppendEntries: 2, snapshotThreshold: 4, trailingLogs: 2, maxInflight: 1 } } }
network: { latency: 100ms..200ms, clientLatency: 1ms..5ms }
disk: { latency: 0s..10ms }
workload: { clients: 3, rate: 0/s, keys: 3, attemptTimeout: 1.354183s, backoff: 50ms..200ms }
duration: 13.469216s
recovery: 0s
faults:
  - { at: 2.898194s, crash: "@leader", for: 9.751459s, afterSend: { message: append, n: 9 } }
  - { at: 3.489579s, demote: ctrl3, by: operator }
requests:
  - { at: 2.94058s, client: client2, get: { key: 0 } }
  - { at: 2.949896s, client: client1, get: { key: 0 } }
  - { at: 3.131059s, client: client3, put: { key: 2, value: 3000333 } }
  - { at: 3.237896s, client: client2, cas: { key: 1, expected: 2000322, value: 2000324 } }
  - { at: 3.28698s, client: client1, get: { key: 1 } }
  - { at: 3.409876s, client: client2, put: { key: 2, value: 2000325 } }
  - { at: 3.552402s, client: client3, get: { key: 1 } }
  - { at: 3.663849s, client: client1, put: { key: 1, value: 1000316 } }
  - { at: 3.869109s, client: client1, put: { key: 0, value: 1000317 } }
properties: [ state-machine-safety ]
