name: stale-leader-silences-warning
summary: a known bug
seed: 51
system: controllers
cluster: { nodes: 3, config: { raft: { electionTimeout: 2.416732s, heartbeatTimeout: 2.314013s, warnWhenLeaderlessFor: 10s, criticalWhenLeaderlessFor: 25.051855s } } }
network: { latency: 1ms..50ms }
disk: { latency: 0s..10ms, groupCommit: true }
clocks: { drift: 399ppm }
workload: { clients: 0, rate: 0/s, keys: 1, attemptTimeout: 2.416732s, backoff: 50ms..200ms }
duration: 28.751729s
recovery: 0s
faults:
  - { at: 5.098004s, pause: { node: ctrl1, for: 8.258716s } }
requests: []
properties: [ stands-when-leader-is-silent ]
