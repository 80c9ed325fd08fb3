name: founding-counts-a-promise-twice
summary: a known bug
seed: 2
system: controllers
cluster: { nodes: 4, starts: 0s..1m30s, config: { discovery: { bootstrapExpect: 3, retry: { max: 16.645094s } } } }
network: { latency: 50ms..2s, loss: 3.6494%, duplicate: 19.4705% }
disk: { latency: 0s..10ms, groupCommit: true }
workload: { clients: 0, rate: 0/s, keys: 1, attemptTimeout: 10.1s, backoff: 50ms..200ms, patience: 1m0.6s }
discovery: { seeds: any, dns: 0..1, registries: 1, lies: 20%..100%, truth: 2m..4m }
duration: 1m0.107688s
recovery: 0s
faults:
  - { at: 41.444187s, partition: [ [ ctrl2 ], [ ctrl1, ctrl3, ctrl4 ] ], for: 15.089069s }
  - { at: 54.774548s, cut: { from: ctrl4, to: ctrl1, for: 5.360126s } }
requests: []
properties: [ founding-agrees ]
