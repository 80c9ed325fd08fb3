name: join-removed-stays-bound
summary: a known bug
seed: 31
system: controllers
cluster: { nodes: 3..5, spares: 2..3, config: { raft: { electionTimeout: 1s..2s, heartbeatTimeout: 1s..2s, snapshotThreshold: 5..100, trailingLogs: 0..20 }, controller: { join: { timeout: 5s..30s, stepTimeout: 1s..5s, bindTimeout: 4s..15s, reservationTime: 15s..1m } } } }
network: { latency: 10ms..100ms }
workload: { clients: 1, rate: 1/s }
duration: 4m
recovery: 2m
chaos: { every: 3s..15s, lasts: 500ms..40s, kinds: { isolate: 1, partition: 1, crash: 1, pause: 1, promote: 1, demote: 1, transfer: 1, joinTrial: 12 }, atLeader: 40% }
properties: [ join-rejects-initialised ]
