name: silent-without-leader
summary: a known bug
seed: 1
cluster: { nodes: 3..7, config: { raft: { electionTimeout: 1s..3s, heartbeatTimeout: 1s..3s, snapshotThreshold: 5..100, trailingLogs: 0..20 } } }
network: { latency: 1ms..50ms }
workload: { clients: 3, rate: 5/s, keys: 3 }
duration: 5m
chaos: { every: 2s..25s, lasts: 500ms..20s, kinds: { partition: 4, flap: 1 }, partitions: { halves: 3, minority: 3, bridge: 2, ring: 2 } }
properties: [ answered ]
