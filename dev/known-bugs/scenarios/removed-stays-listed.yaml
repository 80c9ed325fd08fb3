name: removed-stays-listed
summary: a known bug
seed: 1
system: controllers
cluster: { nodes: 4, spares: 2, starts: 0s..1m, config: { discovery: { bootstrapExpect: 3, retry: { max: 13.350619s } } } }
network: { latency: 50ms..200ms }
disk: { latency: 0s..10ms, groupCommit: true }
workload: { clients: 0, rate: 0/s, keys: 1, attemptTimeout: 5s, backoff: 50ms..200ms, patience: 40s }
discovery: { seeds: any, dns: 0..1, registries: 1, lies: 0%..40% }
duration: 1m0.900812s
recovery: 0s
faults:
  - { at: 27.551366s, pause: { node: "@leader", for: 4.634093s } }
requests: []
properties: [ listed-members ]
