name: removed-member-goes-on
summary: a known bug
seed: 29
cluster: { nodes: 5, config: { raft: { electionTimeout: 645.838ms, heartbeatTimeout: 977.453ms, heartbeatInterval: 195.49ms, clockDriftBound: 50ppm, reads: read-index, snapshotThreshold: 3, trailingLogs: 0, maxInflight: 1, maxApplyBatch: 1, applyDelay: 741us } } }
network: { latency: 2.631ms..35.372ms }
disk: { latency: 0s..10ms }
clocks: { drift: 50ppm }
workload: { clients: 1, rate: 0/s, keys: 1, attemptTimeout: 519.573ms, backoff: 50ms..200ms, patience: 20.710478s }
duration: 15.163698s
recovery: 0s
faults:
  - { at: 5.177201s, clog: { link: { from: "@leader", to: ctrl4 }, for: 1.757595s } }
  - { at: 5.968534s, diskWipe: { node: "@removed", for: 307.662ms } }
  - { at: 5.968535s, diskWipe: { node: "@removed", for: 285.437ms } }
  - { at: 6.276196s, start: ctrl4 }
  - { at: 6.952626s, join: { node: ctrl4, as: learner }, by: operator }
  - { at: 7.85344s, isolate: "@leader", for: 493.773ms }
  - { at: 15.028479s, remove: ctrl4, by: operator }
requests:
  - { at: 5.59613s, client: client1, cas: { key: 1, expected: 1000048, value: 1000049 } }
  - { at: 6.742015s, client: client1, cas: { key: 1, expected: 1000049, value: 1000050 } }
  - { at: 7.884757s, client: client1, cas: { key: 0, expected: 1000038, value: 1000051 } }
  - { at: 8.306695s, client: client1, get: { key: 0 } }
  - { at: 9.470408s, client: client1, cas: { key: 0, value: 1000052 } }
  - { at: 10.527679s, client: client1, get: { key: 3 } }
  - { at: 10.876242s, client: client1, get: { key: 2 } }
  - { at: 11.696887s, client: client1, cas: { key: 1, expected: 1000050, value: 1000053 } }
  - { at: 12.682513s, client: client1, cas: { key: 1, value: 1000054 } }
  - { at: 12.832513s, client: client1, cas: { key: 0, expected: 1000052, value: 1000055 } }
  - { at: 13.382215s, client: client1, cas: { key: 3, expected: 1000047, value: 1000056 } }
  - { at: 13.706314s, client: client1, get: { key: 0 } }
  - { at: 13.989715s, client: client1, cas: { key: 0, expected: 1000055, value: 1000057 } }
  - { at: 14.226456s, client: client1, cas: { key: 0, value: 1000058 } }
  - { at: 15.09802s, client: client1, cas: { key: 0, expected: 1000058, value: 1000059 } }
properties: [ removed-members-are-silent ]
