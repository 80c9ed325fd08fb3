name: stale-timeout-now-heeded
summary: a known bug
seed: 1
cluster: { nodes: 3..5, config: { raft: { electionTimeout: 500ms..1s, heartbeatTimeout: 500ms..1s, clockDriftBound: 20000ppm, reads: lease } } }
network: { latency: 1ms..50ms }
workload: { clients: 2, rate: 5/s, keys: 3 }
duration: 2m
chaos: { every: 300ms..2s, lasts: 500ms..6s, kinds: { clog: 6, pause: 3, transfer: 6 }, atLeader: 60% }
properties: [ role-transitions ]
