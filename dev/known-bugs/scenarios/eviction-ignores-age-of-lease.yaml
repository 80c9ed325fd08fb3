name: eviction-ignores-age-of-lease
summary: a known bug
seed: 1
system: controllers
cluster: { nodes: 5, spares: 1, config: { eviction: { after: 23.402474s } } }
network: { latency: 50ms..200ms }
disk: { latency: 0s..10ms, groupCommit: true }
clocks: { drift: 399ppm }
workload: { clients: 0, rate: 0/s, keys: 1, attemptTimeout: 5s, backoff: 50ms..200ms, patience: 40s }
duration: 2m39.640821s
recovery: 0s
faults:
  - { at: 27.514875s, partition: [ [ ctrl3, ctrl2 ], [ ctrl1, ctrl4, ctrl5, ctrl6 ] ], for: 1m18.049549s }
  - { at: 28.611034s, pause: { node: "@leader", for: 1.400533s } }
  - { at: 29.00449s, cut: { from: ctrl3, to: "@leader", for: 10.359056s } }
  - { at: 1m10.890514s, partition: [ [ ctrl6 ], [ ctrl5, ctrl2, ctrl1, ctrl3, ctrl4 ] ], oneWay: true, for: 18.957454s }
  - { at: 1m23.125637s, diskWipe: { node: "@removed", for: 307.662ms } }
  - { at: 1m23.125638s, diskWipe: { node: "@removed", for: 285.437ms } }
  - { at: 1m23.433299s, start: ctrl1 }
  - { at: 1m24.109729s, join: { node: ctrl1, as: learner }, by: operator }
  - { at: 1m28.392235s, pause: { node: "@leader", for: 10.480872s } }
  - { at: 1m58.572332s, crash: ctrl4, for: 1.716087s }
  - { at: 2m35.12097s, isolate: ctrl3, for: 50.738099s }
requests: []
properties: [ eviction-keeps-quorum ]
