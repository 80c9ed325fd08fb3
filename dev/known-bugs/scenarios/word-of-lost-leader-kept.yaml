name: word-of-lost-leader-kept
summary: a known bug
seed: 99
system: controllers
cluster: { nodes: 2, config: { raft: { electionTimeout: 3.191712s, heartbeatTimeout: 2.314013s, maxPending: 5 } } }
network: { latency: 50ms..200ms }
disk: { latency: 0s..10ms, groupCommit: true }
workload: { clients: 0, rate: 0/s, keys: 2, attemptTimeout: 3.191712s, backoff: 50ms..200ms }
duration: 26.25506s
recovery: 0s
faults:
  - { at: 6.53504s, cut: { from: "@follower", to: "@leader", for: 8.70857s } }
requests: []
properties: [ word-goes-with-its-leader ]
