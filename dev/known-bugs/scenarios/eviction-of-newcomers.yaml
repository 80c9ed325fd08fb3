name: eviction-of-newcomers
summary: a known bug
seed: 16
system: controllers
cluster: { nodes: 4, spares: 2, config: { eviction: { after: 18.458733s, minVoters: 2 } } }
network: { latency: 50ms..200ms }
disk: { latency: 0s..10ms, groupCommit: true }
clocks: { drift: 273ppm }
workload: { clients: 1, rate: 0/s, keys: 1, attemptTimeout: 5s, backoff: 50ms..200ms, patience: 40s }
duration: 57.585709s
recovery: 0s
faults:
  - { at: 0s, isolate: ctrl3, for: 5.147215s }
  - { at: 19.350377s, partition: [ [ ctrl3, ctrl5 ], [ ctrl4, ctrl2, ctrl1, ctrl6 ] ], for: 34.177367s }
  - { at: 44.912793s, diskWipe: { node: "@removed", for: 554.751ms } }
  - { at: 45.467544s, start: ctrl6 }
requests:
  - { at: 1.544019s, client: client1, get: { key: 3 } }
  - { at: 2.797454s, client: client1, put: { key: 2, value: 1000010 } }
  - { at: 3.895192s, client: client1, put: { key: 2, value: 1000011 } }
  - { at: 5.060102s, client: client1, cas: { key: 4, expected: 1000008, value: 1000012 } }
  - { at: 6.938018s, client: client1, put: { key: 0, value: 1000013 } }
  - { at: 8.455213s, client: client1, get: { key: 2 } }
  - { at: 10.231132s, client: client1, put: { key: 2, value: 1000014 } }
properties: [ eviction-keeps-quorum ]
