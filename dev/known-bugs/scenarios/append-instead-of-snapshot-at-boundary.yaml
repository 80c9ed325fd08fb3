name: append-instead-of-snapshot-at-boundary
summary: a known bug
seed: 96
system: controllers
cluster: { nodes: 3, config: { raft: { heartbeatTimeout: 265.206ms, heartbeatInterval: 100ms, snapshotThreshold: 2, trailingLogs: 0, maxInflight: 1 } } }
disk: { latency: 0s, groupCommit: true }
workload: { clients: 6, rate: 0/s }
duration: 451.36ms
recovery: 0s
faults: []
requests:
  - { at: 277.623ms, client: client5, put: { key: 0, value: 5000007 } }
  - { at: 346.475ms, client: client5, cas: { key: 4, expected: 5000006, value: 5000008 } }
  - { at: 385.458ms, client: client4, put: { key: 5, value: 4000004 } }
  - { at: 390.929ms, client: client2, get: { key: 3 } }
  - { at: 390.929ms, client: client2, put: { key: 2, value: 2000001 } }
  - { at: 390.929ms, client: client2, put: { key: 3, value: 2000002 } }
  - { at: 390.929ms, client: client2, put: { key: 0, value: 2000003 } }
properties: [ state-machine-safety ]
