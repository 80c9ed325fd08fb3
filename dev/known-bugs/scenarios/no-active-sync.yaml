name: no-active-sync
summary: a known bug
seed: 1
system: controllers
cluster: { nodes: 5, config: { raft: { electionTimeout: 3.191712s, heartbeatTimeout: 2.314013s, maxPending: 5 } } }
network: { latency: 50ms..200ms }
disk: { latency: 0s..10ms, groupCommit: true }
workload: { clients: 0, rate: 0/s, keys: 2, attemptTimeout: 3.191712s, backoff: 50ms..200ms }
duration: 1m39.586511s
recovery: 0s
faults:
  - { at: 7.947509s, pause: { node: "@leader", for: 5.112939s } }
  - { at: 8.056802s, cut: { from: "@leader", to: ctrl3, for: 8.70857s } }
  - { at: 22.929063s, partition: [ [ ctrl3 ], [ ctrl1, ctrl4 ] ], for: 7.043274s }
  - { at: 22.929063s, partition: [ [ ctrl2 ], [ ctrl4, ctrl5 ] ], for: 7.043274s }
  - { at: 22.929063s, partition: [ [ ctrl1 ], [ ctrl5 ] ], for: 7.043274s }
  - { at: 25.221615s, crash: "@follower", for: 397.554ms }
  - { at: 25.428404s, crash: "@follower", for: 538.203ms }
  - { at: 28.783405s, crash: "@follower", for: 162.694ms }
  - { at: 1m21.456168s, cut: { from: "@leader", to: ctrl4, for: 7.229048s } }
  - { at: 1m26.178317s, isolate: ctrl5, for: 11.653759s }
  - { at: 1m27.831356s, crash: ctrl3, for: 7.683753s }
requests: []
properties: [ record-converges ]
