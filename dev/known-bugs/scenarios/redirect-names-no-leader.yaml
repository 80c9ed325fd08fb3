name: redirect-names-no-leader
summary: a known bug
seed: 41
cluster: { nodes: 5, config: { raft: { electionTimeout: 645.838ms, heartbeatTimeout: 977.453ms, heartbeatInterval: 195.49ms, clockDriftBound: 50ppm, reads: read-index, snapshotThreshold: 3, trailingLogs: 0, maxInflight: 1, maxApplyBatch: 1, applyDelay: 741us } } }
network: { latency: 2.631ms..35.372ms }
disk: { latency: 0s..10ms }
clocks: { drift: 50ppm }
workload: { clients: 1, rate: 0/s, keys: 1, attemptTimeout: 519.573ms, backoff: 50ms..200ms, patience: 20.710478s }
duration: 15.833296s
recovery: 0s
faults:
  - { at: 5.177201s, diskWipe: { node: "@removed", for: 285.437ms } }
  - { at: 5.484862s, start: ctrl4 }
  - { at: 6.161292s, join: { node: ctrl4, as: learner }, by: operator }
  - { at: 7.062106s, isolate: "@leader", for: 493.773ms }
  - { at: 14.237145s, remove: ctrl4, by: operator }
  - { at: 14.913416s, isolate: "@leader", for: 350.559ms }
  - { at: 15.206029s, crash: "@leader", for: 7.215779s, afterSend: { message: append, n: 1 } }
  - { at: 15.332882s, isolate: "@leader", for: 8.081061s }
requests:
  - { at: 5.950681s, client: client1, cas: { key: 1, expected: 1000049, value: 1000050 } }
  - { at: 7.093423s, client: client1, cas: { key: 0, expected: 1000038, value: 1000051 } }
  - { at: 7.515361s, client: client1, get: { key: 0 } }
  - { at: 8.679074s, client: client1, cas: { key: 0, value: 1000052 } }
  - { at: 9.736345s, client: client1, get: { key: 3 } }
  - { at: 10.084908s, client: client1, get: { key: 2 } }
  - { at: 10.905553s, client: client1, cas: { key: 1, expected: 1000050, value: 1000053 } }
  - { at: 11.891179s, client: client1, cas: { key: 1, value: 1000054 } }
  - { at: 12.041179s, client: client1, cas: { key: 0, expected: 1000052, value: 1000055 } }
  - { at: 12.590881s, client: client1, cas: { key: 3, expected: 1000047, value: 1000056 } }
  - { at: 12.91498s, client: client1, get: { key: 0 } }
  - { at: 13.198381s, client: client1, cas: { key: 0, expected: 1000055, value: 1000057 } }
  - { at: 13.435122s, client: client1, cas: { key: 0, value: 1000058 } }
  - { at: 14.306686s, client: client1, cas: { key: 0, expected: 1000058, value: 1000059 } }
  - { at: 14.666811s, client: client1, cas: { key: 1, expected: 1000054, value: 1000060 } }
  - { at: 15.279373s, client: client1, get: { key: 3 } }
properties: [ refuses-for-a-reason ]
