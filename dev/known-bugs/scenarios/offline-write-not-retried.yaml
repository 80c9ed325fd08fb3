name: offline-write-not-retried
summary: a known bug
seed: 13
system: controllers
cluster: { nodes: 5, config: { raft: { electionTimeout: 2.2s..5s, heartbeatTimeout: 1s..3s, maxPending: 2..6 }, controller: { heartbeat: { base_timeout: 2s, dynamic_adjustment: true }, state_sync_interval: 5s } } }
network: { latency: 50ms..200ms }
workload: { clients: 2, rate: 1/s }
duration: 5m
chaos: { every: 8s..20s, lasts: 5s..15s, kinds: { isolate: 3, partition: 2, cut: 2, flap: 1, crash: 3, pause: 2, transfer: 2 }, atLeader: 40% }
properties: [ differences-are-proposed ]
