name: preferred-never-looks-again
summary: a known bug
seed: 3
system: controllers
cluster: { nodes: 3..5, preferredLeaders: 1..2 }
network: { latency: 10ms..100ms }
workload: { clients: 2, rate: 2/s }
duration: 6m
chaos: { every: 20s..1m, lasts: 1s..15s, kinds: { isolate: 2, crash: 3, pause: 1, transfer: 3 }, atLeader: 70% }
properties: [ preferred-leads ]
