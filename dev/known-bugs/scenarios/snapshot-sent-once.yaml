name: snapshot-sent-once
summary: a known bug
seed: 77
cluster: { nodes: 4, spares: 1, config: { raft: { electionTimeout: 645.838ms, heartbeatTimeout: 977.453ms, heartbeatInterval: 195.49ms, clockDriftBound: 50ppm, reads: read-index, snapshotThreshold: 3, trailingLogs: 0, maxInflight: 1, maxApplyBatch: 1, applyDelay: 741us } } }
network: { latency: 2.631ms..35.372ms }
disk: { latency: 0s..10ms }
clocks: { drift: 50ppm }
workload: { clients: 1, rate: 0/s, keys: 1, attemptTimeout: 519.573ms, backoff: 50ms..200ms, patience: 20.710478s }
duration: 16.682994s
recovery: 0s
faults:
  - { at: 5.177201s, crash: "@leader", for: 4.080822s, afterSend: { message: append, n: 3 } }
  - { at: 6.536639s, transfer: {}, by: operator }
  - { at: 6.536639s, transfer: {}, by: operator }
  - { at: 7.381679s, isolate: ctrl2, for: 9.141796s }
  - { at: 9.948761s, clog: { link: { from: "@leader", to: ctrl4 }, for: 1.757595s } }
  - { at: 10.740094s, diskWipe: { node: "@removed", for: 307.662ms } }
  - { at: 10.740095s, diskWipe: { node: "@removed", for: 285.437ms } }
  - { at: 11.047756s, start: ctrl4 }
  - { at: 11.724186s, join: { node: ctrl4, as: learner }, by: operator }
  - { at: 12.625s, isolate: "@leader", for: 493.773ms }
requests:
  - { at: 5.331234s, client: client1, get: { key: 1 } }
  - { at: 6.558286s, client: client1, cas: { key: 2, expected: 1000042, value: 1000043 } }
  - { at: 6.862512s, client: client1, cas: { key: 3, value: 1000044 } }
  - { at: 7.181718s, client: client1, cas: { key: 1, expected: 1000041, value: 1000045 } }
  - { at: 8.185459s, client: client1, cas: { key: 2, expected: 1000043, value: 1000046 } }
  - { at: 8.805596s, client: client1, cas: { key: 3, expected: 1000047, value: 1000047 } }
  - { at: 9.14729s, client: client1, cas: { key: 1, expected: 1000045, value: 1000048 } }
  - { at: 10.36769s, client: client1, cas: { key: 1, expected: 1000048, value: 1000049 } }
  - { at: 11.513575s, client: client1, cas: { key: 1, expected: 1000049, value: 1000050 } }
  - { at: 12.656317s, client: client1, cas: { key: 0, expected: 1000038, value: 1000051 } }
  - { at: 13.078255s, client: client1, get: { key: 0 } }
  - { at: 14.241968s, client: client1, cas: { key: 0, value: 1000052 } }
  - { at: 15.299239s, client: client1, get: { key: 3 } }
  - { at: 15.647802s, client: client1, get: { key: 2 } }
  - { at: 16.468447s, client: client1, cas: { key: 1, expected: 1000050, value: 1000053 } }
properties: [ lost-messages-are-sent-again ]
