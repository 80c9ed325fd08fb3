name: retry-forgets-begun
summary: a known bug
seed: 17
system: controllers
cluster: { nodes: 5, spares: 2, config: { raft: { electionTimeout: 1.341844s, heartbeatTimeout: 2.143341s, voteGuard: timeout, heartbeatInterval: 428.668ms, clockDriftBound: 50000ppm, reads: read-index, maxAppendEntries: 1, snapshotThreshold: 10, trailingLogs: 1, maxInflight: 7, maxSessions: 3, warnWhenLeaderlessFor: 10.39076s }, controller: { heartbeat: { base_timeout: 6.375515s, interval: 759.209ms }, state_sync_interval: 19.679369s }, eviction: { after: 12.387352s } } }
network: { latency: 10ms..100ms, clientLatency: 100us..25ms }
disk: { latency: 0s, groupCommit: true }
clocks: { drift: 16349ppm }
workload: { clients: 0, rate: 0/s, keys: 1, attemptTimeout: 665.846ms, backoff: 50ms..200ms, patience: 31.161418s }
duration: 49.098162s
recovery: 0s
faults:
  - { at: 9.457321s, join: { node: ctrl2, via: ctrl4, address: tls:nowhere.lockstep:1280 }, by: operator }
  - { at: 10.64207s, join: { node: ctrl2, as: learner, via: "@follower" }, by: operator }
  - { at: 11.442483s, isolate: ctrl2, for: 19.895032s }
  - { at: 14.435322s, remove: ctrl7, by: operator }
  - { at: 16.886828s, diskWipe: { node: "@removed", for: 754.504ms } }
  - { at: 17.003968s, demote: ctrl5, by: operator }
  - { at: 17.641332s, start: ctrl7 }
  - { at: 17.641332s, start: ctrl7 }
  - { at: 17.694154s, join: { node: ctrl7, as: learner }, by: operator }
  - { at: 17.809031s, isolate: ctrl7, for: 13.900695s }
  - { at: 22.112959s, isolate: "@leader", for: 3.544801s }
  - { at: 22.866415s, start: ctrl6 }
  - { at: 22.866415s, crash: ctrl6, for: 2.878687s, afterSend: { message: join-ask, n: 1 } }
  - { at: 23.100275s, join: { node: ctrl6, via: ctrl1 }, by: operator }
  - { at: 37.834501s, demote: ctrl6, by: operator }
  - { at: 40.28978s, start: ctrl7 }
  - { at: 40.289781s, join: { node: ctrl7, as: learner }, by: operator }
  - { at: 40.329722s, join: { node: ctrl1, via: ctrl1 }, by: operator }
  - { at: 44.28978s, demote: ctrl7, by: operator }
  - { at: 46.28978s, isolate: ctrl7, for: 14.402888s }
  - { at: 46.769639s, start: ctrl7 }
  - { at: 46.769639s, crash: ctrl7, for: 25.001267s, onSave: 2 }
  - { at: 47.212959s, join: { node: ctrl7, as: learner, via: ctrl7 }, by: operator }
  - { at: 48.249598s, join: { node: ctrl1, via: ctrl2 }, by: operator }
  - { at: 48.28978s, promote: ctrl7, by: operator }
requests: []
properties: [ changes-are-not-forgotten ]
