name: deadline-not-brought-forward
summary: a known bug
seed: 2
system: controllers
cluster: { nodes: 5, config: { raft: { electionTimeout: 4.304477s, heartbeatTimeout: 2.359814s, maxPending: 4 } } }
network: { latency: 50ms..200ms }
disk: { latency: 0s..10ms, groupCommit: true }
workload: { clients: 0, rate: 0/s, keys: 2, attemptTimeout: 4.304477s, backoff: 50ms..200ms, patience: 30.131339s }
duration: 47.642045s
recovery: 0s
faults:
  - { at: 31.253378s, crash: "@follower", for: 12.414242s }
  - { at: 45.645456s, cut: { from: ctrl5, to: ctrl1, for: 6.502389s } }
requests: []
properties: [ dynamic-threshold ]
