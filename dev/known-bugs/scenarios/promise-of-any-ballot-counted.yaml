name: promise-of-any-ballot-counted
summary: a known bug
seed: 41
system: controllers
cluster: { nodes: 3, starts: 0s..1m30s, config: { discovery: { bootstrapExpect: 3, retry: { max: 12.80737s } } } }
network: { latency: 50ms..2s, loss: 4.3203%, duplicate: 15.7837% }
disk: { latency: 0s..10ms, groupCommit: true }
workload: { clients: 0, rate: 0/s, keys: 1, attemptTimeout: 10.1s, backoff: 50ms..200ms, patience: 1m0.6s }
discovery: { seeds: any, dns: 0..1, registries: 1, lies: 20%..100%, truth: 2m..4m }
duration: 48.633304s
recovery: 0s
faults: []
requests: []
properties: [ late-answers-change-nothing ]
