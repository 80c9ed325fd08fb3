name: join-refusal-unlogged
summary: a known bug
seed: 49
system: controllers
cluster: { nodes: 5, spares: 2, config: { raft: { electionTimeout: 1.354183s, heartbeatTimeout: 1.518461s, snapshotThreshold: 79, trailingLogs: 0 }, controller: { join: { timeout: 21.753092s, stepTimeout: 3.021837s, bindTimeout: 8.511223s, reservationTime: 18.327099s } } } }
network: { latency: 10ms..100ms }
disk: { latency: 0s..10ms, groupCommit: true }
workload: { clients: 0, rate: 0/s, keys: 1, attemptTimeout: 1.354183s, backoff: 50ms..200ms }
duration: 37.922241s
recovery: 0s
faults:
  - { at: 15.042491s, start: ctrl6 }
  - { at: 16.169148s, join: { node: ctrl6, via: ctrl6 }, by: operator }
  - { at: 16.64249s, partition: [ [ ctrl3 ], [ ctrl7, ctrl4, ctrl5, ctrl6 ] ], for: 25.295579s }
  - { at: 16.64249s, partition: [ [ ctrl2 ], [ ctrl4, ctrl5, ctrl6, ctrl1 ] ], for: 25.295579s }
  - { at: 16.64249s, partition: [ [ ctrl7 ], [ ctrl5, ctrl6, ctrl1 ] ], for: 25.295579s }
  - { at: 16.64249s, partition: [ [ ctrl4 ], [ ctrl6, ctrl1 ] ], for: 25.295579s }
  - { at: 16.64249s, partition: [ [ ctrl5 ], [ ctrl1 ] ], for: 25.295579s }
  - { at: 21.12991s, remove: ctrl7, by: operator }
  - { at: 22.379207s, diskWipe: { node: "@removed", for: 168.714ms } }
  - { at: 22.547921s, start: ctrl7 }
  - { at: 22.547921s, start: ctrl7 }
  - { at: 23.2515s, join: { node: ctrl7, via: ctrl7 }, by: operator }
  - { at: 24.088303s, join: { node: ctrl7, as: learner, via: "@follower" }, by: operator }
  - { at: 37.078649s, join: { node: ctrl3, via: "@follower" }, by: operator }
requests: []
properties: [ join-refusals-explained ]
