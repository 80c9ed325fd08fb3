name: join-ignores-cluster-in-view
summary: a known bug
seed: 1
system: controllers
cluster: { nodes: 3, spares: 5, config: { raft: { electionTimeout: 1.354183s, heartbeatTimeout: 1.518461s }, controller: { join: { timeout: 21.753092s, stepTimeout: 3.021837s, bindTimeout: 8.511223s, reservationTime: 18.327099s } } } }
network: { latency: 10ms..100ms }
disk: { latency: 0s..10ms, groupCommit: true }
workload: { clients: 0, rate: 0/s, keys: 1, attemptTimeout: 1.354183s, backoff: 50ms..200ms }
duration: 32.3381s
recovery: 0s
faults:
  - { at: 5s, partition: [ [ ctrl1, ctrl2, ctrl3 ], [ ctrl4, ctrl5 ] ], for: 25s }
  - { at: 6s, start: ctrl4 }
  - { at: 8s, init: ctrl4, by: operator }
  - { at: 9s, start: ctrl5 }
  - { at: 13.459071s, remove: ctrl5, by: operator }
  - { at: 13.510765s, pause: { node: "@leader", for: 655.851ms } }
  - { at: 13.696564s, cut: { from: ctrl2, to: "@leader", for: 4.141707s } }
  - { at: 16.458979s, diskWipe: { node: "@removed", for: 631.475ms } }
  - { at: 17.090454s, start: ctrl5 }
  - { at: 17.090454s, start: ctrl5 }
  - { at: 17.090454s, crash: "@leader", for: 17.55905s, afterSend: { message: join-bind, n: 1 } }
  - { at: 17.633676s, isolate: "@leader", for: 2.409464s }
  - { at: 17.972553s, join: { node: ctrl5, via: ctrl5 }, by: operator }
  - { at: 31s, crash: ctrl4, for: 40s, afterSend: { message: join-reserve, n: 1 } }
  - { at: 31.857902s, crash: "@leader", for: 25.78072s, afterSend: { message: join-bind, n: 1 } }
  - { at: 32s, start: ctrl6 }
  - { at: 32s, join: { node: ctrl6, via: ctrl4 }, by: operator }
requests: []
properties: [ join-rejects-misfits ]
