name: leaderless-forgotten-when-removed
summary: a known bug
seed: 69
system: controllers
cluster: { nodes: 3, config: { raft: { electionTimeout: 2.416732s, heartbeatTimeout: 2.314013s, warnWhenLeaderlessFor: 10s, criticalWhenLeaderlessFor: 25.051855s } } }
network: { latency: 1ms..50ms }
disk: { latency: 0s..10ms, groupCommit: true }
clocks: { drift: 399ppm }
workload: { clients: 0, rate: 0/s, keys: 1, attemptTimeout: 2.416732s, backoff: 50ms..200ms }
duration: 27.719794s
recovery: 0s
faults:
  - { at: 9.46149s, remove: ctrl1, by: operator }
  - { at: 11.810864s, pause: { node: ctrl1, for: 11.818754s } }
  - { at: 13.527559s, isolate: ctrl1, for: 41.105941s }
  - { at: 16.543926s, crash: ctrl1, for: 330.921ms }
requests: []
properties: [ episode-history ]
