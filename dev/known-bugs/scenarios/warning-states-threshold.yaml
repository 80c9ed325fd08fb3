name: warning-states-threshold
summary: a known bug
seed: 1
system: controllers
cluster: { nodes: 3..5, spares: 1, config: { raft: { electionTimeout: 1s..5s, heartbeatTimeout: 1s..3s, warnWhenLeaderlessFor: 10s, criticalWhenLeaderlessFor: 15s..30s } } }
network: { latency: 1ms..50ms }
clocks: { drift: 0ppm..500ppm }
workload: { clients: 1, rate: 1/s }
duration: 8m
chaos: { every: 5s..25s, lasts: 8s..1m10s, kinds: { isolate: 2, partition: 4, crash: 4, pause: 3, diskSlow: 1, diskWipe: 1, join: 1, remove: 1 }, atLeader: 50%, partitions: { halves: 1, minority: 1, ring: 1 } }
properties: [ time-since-leader ]
