name: founding-accepts-below-promise
summary: a known bug
seed: 56
system: controllers
cluster: { nodes: 5, starts: 0s..1m30s, config: { discovery: { bootstrapExpect: 3, retry: { max: 13.054738s } } } }
network: { latency: 50ms..200ms, loss: 4.851% }
disk: { latency: 0s..10ms, groupCommit: true }
workload: { clients: 0, rate: 0/s, keys: 1, attemptTimeout: 5s, backoff: 50ms..200ms }
discovery: { seeds: any, dns: 0..1, registries: 1, lies: 20%..100%, truth: 2m..4m }
duration: 1m16.18936s
recovery: 0s
faults:
  - { at: 44.518467s, partition: [ [ ctrl5, ctrl1 ], [ ctrl3, ctrl4 ] ], for: 34.59492s }
requests: []
properties: [ founding-agrees ]
