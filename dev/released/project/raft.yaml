name: raft
summary: every fault, operation and request once, on plain Raft members
system: raft
requirements: [C3, C4]
cluster:
  nodes: 4
  spares: 1
  config: { raft: { electionTimeout: 1s, heartbeatTimeout: 1s, reads: read-index } }
  perNode: { ctrl3: { raft: { snapshotThreshold: 3, trailingLogs: 0 } } }
network:
  { latency: 5ms..20ms, clientLatency: 1ms..5ms, loss: 1%, duplicate: 1%, order: fifo, bandwidth: 1MB/s }
disk: { latency: 0ms..10ms }
clocks: { drift: 200ppm }
workload: { clients: 2, rate: 0/s }
duration: 100s
recovery: 20s
faults:
  - { at: 5s, start: ctrl5 }
  - { at: 6s, join: { node: ctrl5, as: learner } }
  - { at: 10s, isolate: '@leader', clients: true, for: 1s }
  - { at: 12s, promote: ctrl5, by: client1 }
  - { at: 20s, partition: [[ctrl1, ctrl2], [ctrl3, ctrl4, ctrl5]], for: 1s }
  - { at: 22s, partition: [[ctrl1], [ctrl2, ctrl3]], oneWay: true }
  - { at: 23s, heal: all }
  - { at: 30s, cut: { from: ctrl1, to: ctrl2, for: 3s } }
  - { at: 31s, flap: { node: ctrl3, up: 1s, down: 500ms, for: 3s } }
  - { at: 32s, slow: { link: { from: ctrl1, to: ctrl2 }, latency: 100ms..300ms, for: 1s } }
  - { at: 33s, lossy: { node: ctrl2, loss: 30% } }
  - { at: 34s, duplicate: { node: ctrl2, rate: 50% } }
  - { at: 35s, clog: { link: { from: ctrl2, to: client1 }, for: 1s } }
  - { at: 36s, heal: ctrl2 }
  - { at: 37s, heal: { from: ctrl1, to: ctrl2 } }
  - { at: 40s, crash: ctrl1, for: 1s }
  - { at: 42s, crash: ctrl2 }
  - { at: 43s, restart: ctrl2 }
  - { at: 45s, crash: ctrl1, for: 1s, onSave: 3 }
  - { at: 46s, crash: ctrl2, for: 1s, afterSave: 1 }
  - { at: 50s, crash: '@leader', for: 1s, afterSend: { message: append, n: 2 } }
  - { at: 55s, isolate: ctrl3, for: 1s, afterSend: { message: append } }
  - { at: 60s, pause: { node: ctrl3, for: 2s } }
  - { at: 63s, suspend: { node: ctrl3, for: 500ms } }
  - { at: 64s, drift: { node: ctrl3, ppm: -400ppm } }
  - { at: 65s, diskSlow: { node: ctrl1, latency: 50ms..100ms, for: 1s } }
  - { at: 67s, diskFull: { node: ctrl2, for: 1s } }
  - { at: 70s, transfer: { to: ctrl4 } }
  - { at: 72s, transfer: {} }
  - { at: 75s, demote: ctrl5 }
  - { at: 78s, remove: ctrl5 }
  - { at: 80s, diskWipe: { node: ctrl5, for: 1s } }
  - { at: 85s, join: { node: ctrl5 } }
requests:
  - { at: 3s, client: client1, put: { key: 1, value: 5 } }
  - { at: 4s, client: client2, cas: { key: 1, expected: 5, value: 6 } }
  - { at: 5s, client: client1, get: { key: 1 } }
