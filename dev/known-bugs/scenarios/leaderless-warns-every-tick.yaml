name: leaderless-warns-every-tick
summary: a known bug
seed: 18
system: controllers
cluster: { nodes: 4, config: { raft: { electionTimeout: 2.416732s, heartbeatTimeout: 2.314013s, warnWhenLeaderlessFor: 10s, criticalWhenLeaderlessFor: 25.051855s } } }
network: { latency: 1ms..50ms }
disk: { latency: 0s..10ms, groupCommit: true }
clocks: { drift: 399ppm }
workload: { clients: 0, rate: 0/s, keys: 1, attemptTimeout: 2.416732s, backoff: 50ms..200ms }
duration: 22.183997s
recovery: 0s
faults:
  - { at: 4.845195s, partition: [ [ ctrl3, ctrl2, ctrl1 ], [ ctrl4 ] ], for: 28.913391s }
requests: []
properties: [ warns-once ]
