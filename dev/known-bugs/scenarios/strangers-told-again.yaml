name: strangers-told-again
summary: a known bug
seed: 21
system: controllers
cluster: { nodes: 3..5, spares: 1..2, starts: 0s..1m, config: { discovery: { bootstrapExpect: 3, retry: { min: 1s, max: 10s..15s } } } }
network: { latency: 50ms..200ms }
workload: { clients: 1, rate: 1/s }
discovery: { seeds: any, dns: 0..1, registries: 1, lies: 0%..40% }
duration: 5m
recovery: 4m
chaos: { every: 10s..40s, lasts: 1s..10s, kinds: { isolate: 2, partition: 1, crash: 2, pause: 1, join: 2, remove: 2, promote: 1, demote: 1, transfer: 1 }, atLeader: 30% }
properties: [ peer-events ]
