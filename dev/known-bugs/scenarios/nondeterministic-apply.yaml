name: nondeterministic-apply
summary: a known bug
seed: 1
cluster: { nodes: 1, config: { raft: { heartbeatTimeout: 977.453ms, snapshotThreshold: 3 } } }
disk: { latency: 0s }
workload: { clients: 1, rate: 0/s }
duration: 3.015039s
recovery: 0s
faults: []
requests:
  - { at: 683.77ms, client: client1, cas: { key: 2, expected: 1000001, value: 1000001 } }
  - { at: 3.010932s, client: client1, cas: { key: 0, value: 1000002 } }
properties: [ snapshot-sessions ]
