name: leaderless-never-rearms
summary: a known bug
seed: 4
system: controllers
cluster: { nodes: 3, config: { raft: { electionTimeout: 2.416732s, heartbeatTimeout: 2.314013s, warnWhenLeaderlessFor: 10s, criticalWhenLeaderlessFor: 25.051855s } } }
network: { latency: 1ms..50ms }
disk: { latency: 0s..10ms, groupCommit: true }
clocks: { drift: 399ppm }
workload: { clients: 0, rate: 0/s, keys: 1, attemptTimeout: 2.416732s, backoff: 50ms..200ms }
duration: 38.783989s
recovery: 0s
faults:
  - { at: 0s, after: elected, isolate: "@actor", for: 6.589461s }
  - { at: 5.80828s, after: elected, isolate: "@actor", for: 6.439669s }
  - { at: 10.363846s, after: elected, isolate: "@actor", for: 5.994936s }
  - { at: 15.435153s, after: elected, crash: "@actor", for: 8.937965s }
  - { at: 20.121596s, after: elected, isolate: "@actor", for: 9.236044s }
  - { at: 27.562751s, after: elected, crash: "@actor", for: 3.40365s }
requests: []
properties: [ rearms ]
