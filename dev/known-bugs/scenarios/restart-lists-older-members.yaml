name: restart-lists-older-members
summary: a known bug
seed: 1
system: controllers
cluster: { nodes: 4, spares: 2, starts: 0s..1m, config: { discovery: { bootstrapExpect: 3, retry: { max: 13.350619s } } } }
network: { latency: 50ms..200ms }
disk: { latency: 0s..10ms, groupCommit: true }
workload: { clients: 0, rate: 0/s, keys: 1, attemptTimeout: 5s, backoff: 50ms..200ms, patience: 40s }
discovery: { seeds: any, dns: 0..1, registries: 1, lies: 0%..40% }
duration: 3m50.077619s
recovery: 0s
faults:
  - { at: 27.551366s, pause: { node: "@leader", for: 4.634093s } }
  - { at: 1m19.487422s, partition: [ [ ctrl3, ctrl2 ], [ ctrl1, ctrl4, ctrl5, ctrl6 ] ], for: 7.521694s }
  - { at: 2m0.070367s, diskWipe: { node: "@removed", for: 307.662ms } }
  - { at: 2m0.070368s, diskWipe: { node: "@removed", for: 285.437ms } }
  - { at: 2m0.378029s, start: ctrl6 }
  - { at: 2m1.054459s, join: { node: ctrl6, as: learner }, by: operator }
  - { at: 2m48.195071s, remove: ctrl6, by: operator }
  - { at: 3m2.674085s, demote: ctrl6, by: operator }
  - { at: 3m16.479512s, crash: "@removed", for: 2.271025s }
  - { at: 3m44.063627s, isolate: ctrl2, for: 5.805701s }
  - { at: 3m48.361531s, crash: ctrl3, for: 1.716087s }
requests: []
properties: [ listed-members ]
