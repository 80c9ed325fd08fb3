name: status-events-out-of-order
summary: a known bug
seed: 1
system: controllers
cluster: { nodes: 5, config: { raft: { electionTimeout: 3.191712s, heartbeatTimeout: 2.314013s, maxPending: 5 } } }
network: { latency: 50ms..200ms }
disk: { latency: 0s..10ms, groupCommit: true }
workload: { clients: 0, rate: 0/s, keys: 2, attemptTimeout: 3.191712s, backoff: 50ms..200ms }
duration: 24.936212s
recovery: 0s
faults:
  - { at: 7.947509s, pause: { node: "@leader", for: 5.112939s } }
  - { at: 8.056802s, cut: { from: "@leader", to: ctrl3, for: 8.70857s } }
  - { at: 22.929063s, partition: [ [ ctrl3 ], [ ctrl1, ctrl4 ] ], for: 7.043274s }
  - { at: 22.929063s, partition: [ [ ctrl2 ], [ ctrl4, ctrl5 ] ], for: 7.043274s }
  - { at: 22.929063s, partition: [ [ ctrl1 ], [ ctrl5 ] ], for: 7.043274s }
requests: []
properties: [ newest-word ]
