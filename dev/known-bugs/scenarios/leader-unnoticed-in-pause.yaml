name: leader-unnoticed-in-pause
summary: a known bug
seed: 1
system: controllers
cluster: { nodes: 3, config: { raft: { electionTimeout: 2.416732s, heartbeatTimeout: 2.314013s, warnWhenLeaderlessFor: 10s, criticalWhenLeaderlessFor: 25.051855s } } }
network: { latency: 1ms..50ms }
disk: { latency: 0s..10ms, groupCommit: true }
clocks: { drift: 399ppm }
workload: { clients: 0, rate: 0/s, keys: 1, attemptTimeout: 2.416732s, backoff: 50ms..200ms }
duration: 25.538018s
recovery: 0s
faults:
  - { at: 4.845195s, pause: { node: "@leader", for: 15.583823s } }
requests: []
properties: [ episode-history ]
