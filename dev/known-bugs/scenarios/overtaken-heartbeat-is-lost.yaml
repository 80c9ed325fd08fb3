name: overtaken-heartbeat-is-lost
summary: a known bug
seed: 92
system: controllers
cluster: { nodes: 5, config: { raft: { electionTimeout: 4.304477s, heartbeatTimeout: 2.359814s } } }
network: { latency: 50ms..200ms }
disk: { latency: 0s..10ms, groupCommit: true }
workload: { clients: 2, rate: 0/s, keys: 2, attemptTimeout: 4.304477s, backoff: 50ms..200ms, patience: 30.131339s }
duration: 21.704901s
recovery: 0s
faults:
  - { at: 17.75101s, partition: [ [ ctrl1, ctrl2 ], [ ctrl4, ctrl5 ] ], for: 8.603835s }
requests:
  - { at: 20.13939s, client: client1, cas: { key: 1, expected: 1000012, value: 1000016 } }
  - { at: 20.699618s, client: client2, get: { key: 0 } }
  - { at: 21.282242s, client: client1, put: { key: 0, value: 1000017 } }
properties: [ converges-in-3s ]
