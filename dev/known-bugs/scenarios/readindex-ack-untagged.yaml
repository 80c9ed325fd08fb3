name: readindex-ack-untagged
summary: a known bug
seed: 2
cluster: { nodes: 3..5, config: { raft: { electionTimeout: 1s..2s, heartbeatTimeout: 800ms..2s, clockDriftBound: 20000ppm, reads: lease } } }
network: { latency: 1ms..50ms }
clocks: { drift: 20000ppm }
workload: { clients: 3, rate: 10/s, keys: 3 }
duration: 5m
chaos: { every: 1s..15s, lasts: 200ms..12s, kinds: { isolate: 4, partition: 2, cut: 2, slow: 1, crash: 3, pause: 4, drift: 1, transfer: 3, figure8: 2 }, atLeader: 80% }
properties: [ read-index-sound ]
