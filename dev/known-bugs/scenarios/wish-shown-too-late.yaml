name: wish-shown-too-late
summary: a known bug
seed: 1
system: controllers
cluster: { nodes: 4, spares: 3, config: { raft: { electionTimeout: 1.354183s, heartbeatTimeout: 1.518461s, snapshotThreshold: 79, trailingLogs: 0 }, controller: { join: { timeout: 21.753092s, stepTimeout: 3.021837s, bindTimeout: 8.511223s, reservationTime: 18.327099s } } } }
network: { latency: 10ms..100ms }
disk: { latency: 0s..10ms, groupCommit: true }
workload: { clients: 0, rate: 0/s, keys: 1, attemptTimeout: 1.354183s, backoff: 50ms..200ms }
duration: 1m9.537397s
recovery: 0s
faults:
  - { at: 15.042491s, remove: ctrl5, by: operator }
  - { at: 15.100267s, pause: { node: "@leader", for: 655.851ms } }
  - { at: 16.413133s, demote: "@leader", by: operator }
  - { at: 18.042399s, diskWipe: { node: "@removed", for: 631.475ms } }
  - { at: 18.673874s, start: ctrl5 }
  - { at: 18.673874s, start: ctrl5 }
  - { at: 18.673874s, crash: "@leader", for: 22.700991s, afterSend: { message: join-bind, n: 1 } }
  - { at: 19.555973s, join: { node: ctrl5, via: ctrl5 }, by: operator }
  - { at: 20.711661s, crash: "@leader", for: 12.342114s }
  - { at: 35.316199s, crash: "@leader", for: 34.133136s, afterSend: { message: join-bind, n: 1 } }
  - { at: 36.251008s, join: { node: ctrl2, via: "@leader" }, by: operator }
  - { at: 37.37231s, demote: ctrl5, by: operator }
  - { at: 38.207919s, join: { node: ctrl2, as: learner, via: "@follower" }, by: operator }
  - { at: 41.965221s, start: ctrl6 }
  - { at: 43.091878s, join: { node: ctrl6, via: ctrl6 }, by: operator }
  - { at: 43.56522s, partition: [ [ ctrl3 ], [ ctrl7, ctrl4, ctrl5, ctrl6 ] ], for: 25.295579s }
  - { at: 43.56522s, partition: [ [ ctrl2 ], [ ctrl4, ctrl5, ctrl6, ctrl1 ] ], for: 25.295579s }
  - { at: 43.56522s, partition: [ [ ctrl7 ], [ ctrl5, ctrl6, ctrl1 ] ], for: 25.295579s }
  - { at: 43.56522s, partition: [ [ ctrl4 ], [ ctrl6, ctrl1 ] ], for: 25.295579s }
  - { at: 43.56522s, partition: [ [ ctrl5 ], [ ctrl1 ] ], for: 25.295579s }
  - { at: 48.05264s, remove: ctrl7, by: operator }
  - { at: 49.301937s, diskWipe: { node: "@removed", for: 168.714ms } }
  - { at: 49.470651s, start: ctrl7 }
  - { at: 49.470651s, start: ctrl7 }
  - { at: 50.17423s, join: { node: ctrl7, via: ctrl7 }, by: operator }
  - { at: 51.011033s, join: { node: ctrl7, as: learner, via: "@follower" }, by: operator }
  - { at: 1m4.001379s, join: { node: ctrl3, via: "@follower" }, by: operator }
  - { at: 1m6.127994s, cut: { from: "@leader", to: ctrl3, for: 1.029623s } }
requests: []
properties: [ wish-is-visible ]
