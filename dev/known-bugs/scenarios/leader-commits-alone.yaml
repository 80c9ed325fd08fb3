name: leader-commits-alone
summary: a known bug
seed: 2
cluster: { nodes: 3, config: { raft: { electionTimeout: 2.416732s, heartbeatTimeout: 2.314013s, snapshotThreshold: 79, trailingLogs: 0 } } }
network: { latency: 1ms..50ms }
disk: { latency: 0s..10ms }
workload: { clients: 3, rate: 0/s, keys: 3, attemptTimeout: 2.416732s, backoff: 50ms..200ms }
duration: 55.535764s
recovery: 0s
faults:
  - { at: 5.467699s, isolate: "@leader", for: 40.606575s }
requests:
  - { at: 5.470494s, client: client1, get: { key: 1 } }
  - { at: 5.633833s, client: client2, cas: { key: 0, expected: 2000057, value: 2000057 } }
  - { at: 5.740827s, client: client3, cas: { key: 1, value: 3000063 } }
  - { at: 5.877282s, client: client3, get: { key: 0 } }
  - { at: 6.208452s, client: client1, cas: { key: 1, expected: 1000050, value: 1000055 } }
  - { at: 6.239257s, client: client2, get: { key: 0 } }
  - { at: 6.507738s, client: client2, get: { key: 2 } }
  - { at: 6.627472s, client: client1, put: { key: 2, value: 1000056 } }
  - { at: 6.632416s, client: client2, get: { key: 2 } }
  - { at: 6.843432s, client: client3, put: { key: 1, value: 3000064 } }
  - { at: 7.299332s, client: client2, put: { key: 0, value: 2000058 } }
  - { at: 7.556238s, client: client1, get: { key: 2 } }
  - { at: 7.870617s, client: client3, cas: { key: 2, expected: 3000060, value: 3000065 } }
  - { at: 8.315413s, client: client2, get: { key: 2 } }
  - { at: 8.345344s, client: client3, get: { key: 1 } }
properties: [ state-machine-safety ]
