name: founder-promises-again
summary: a known bug
seed: 1
system: controllers
cluster: { nodes: 4, starts: 0s..1m30s, config: { discovery: { bootstrapExpect: 3, retry: { max: 16.701237s } } } }
network: { latency: 50ms..2s, loss: 1.1248%, duplicate: 13.0219% }
disk: { latency: 0s..10ms, groupCommit: true }
workload: { clients: 0, rate: 0/s, keys: 1, attemptTimeout: 10.1s, backoff: 50ms..200ms, patience: 1m0.6s }
discovery: { seeds: any, dns: 0..1, registries: 1, lies: 20%..100%, truth: 2m..4m }
duration: 1m12.767524s
recovery: 0s
faults:
  - { at: 13.757437s, partition: [ [ ctrl2 ], [ ctrl4 ] ], for: 21.731182s }
requests: []
properties: [ founders-are-blank ]
