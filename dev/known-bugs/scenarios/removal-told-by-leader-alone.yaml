name: removal-told-by-leader-alone
summary: a known bug
seed: 1
cluster: { nodes: 3..5, spares: 1..2, config: { raft: { electionTimeout: 500ms..2s, heartbeatTimeout: 500ms..2s, maxAppendEntries: 1..10, snapshotThreshold: 2..50, trailingLogs: 0..10 } } }
network: { latency: 1ms..40ms }
workload: { clients: 3, rate: 5/s, keys: 3 }
duration: 5m
chaos: { every: 1s..10s, lasts: 200ms..15s, kinds: { isolate: 3, partition: 2, crash: 3, diskWipe: 1, join: 5, remove: 4, promote: 2, demote: 2, transfer: 3, figure8: 1 }, atLeader: 50%, armed: 30% }
properties: [ removal-is-final ]
