name: dead-nodes-fill-gossip-table
summary: a known bug
seed: 60
system: controllers
cluster: { nodes: 4, spares: 1, config: { controller: { maxItems: 2 } } }
network: { latency: 50ms..200ms }
disk: { latency: 0s..10ms, groupCommit: true }
workload: { clients: 0, rate: 0/s, keys: 1, attemptTimeout: 5s, backoff: 50ms..200ms, patience: 45s }
discovery: { seeds: none, registries: 1 }
duration: 45.039654s
recovery: 0s
faults:
  - { at: 13.512529s, isolate: ctrl3, for: 15.527125s }
  - { at: 25.007143s, start: ctrl5 }
requests: []
properties: [ newer-rumours-win ]
