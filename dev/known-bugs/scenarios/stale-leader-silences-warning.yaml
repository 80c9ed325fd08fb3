name: stale-leader-silences-warning
summary: a known bug
seed: 1
system: controllers
cluster: { nodes: 4, spares: 1, config: { raft: { electionTimeout: 2.416732s, heartbeatTimeout: 2.314013s, warnWhenLeaderlessFor: 10s, criticalWhenLeaderlessFor: 25.051855s } } }
network: { latency: 1ms..50ms }
disk: { latency: 0s..10ms, groupCommit: true }
clocks: { drift: 399ppm }
workload: { clients: 0, rate: 0/s, keys: 1, attemptTimeout: 2.416732s, backoff: 50ms..200ms }
duration: 9.784307s
recovery: 0s
faults:
  - { at: 7.50598s, pause: { node: "@leader", for: 33.034863s } }
  - { at: 8.950818s, diskWipe: { node: "@removed", for: 968.041ms } }
  - { at: 8.950819s, diskWipe: { node: "@removed", for: 205.517ms } }
requests: []
properties: [ stands-at-its-timeout ]
