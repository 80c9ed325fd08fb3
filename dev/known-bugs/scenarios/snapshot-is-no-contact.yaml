name: snapshot-is-no-contact
summary: a known bug
seed: 1
cluster: { nodes: 4, spares: 1, config: { raft: { electionTimeout: 645.838ms, heartbeatTimeout: 977.453ms, heartbeatInterval: 195.49ms, clockDriftBound: 50ppm, reads: read-index, snapshotThreshold: 3, trailingLogs: 0, maxInflight: 1, maxApplyBatch: 1, applyDelay: 741us } } }
network: { latency: 2.631ms..35.372ms }
disk: { latency: 0s..10ms }
clocks: { drift: 50ppm }
workload: { clients: 0, rate: 0/s, keys: 1, attemptTimeout: 519.573ms, backoff: 50ms..200ms, patience: 20.710478s }
duration: 21.949463s
recovery: 0s
faults:
  - { at: 5.177201s, demote: ctrl4, by: operator }
  - { at: 5.757074s, flap: { link: { from: ctrl3, to: "@leader" }, up: 993.407ms, down: 495.029ms, for: 2.008133s } }
  - { at: 5.834467s, cut: { from: ctrl2, to: "@leader", for: 2.45072s } }
  - { at: 5.955851s, remove: ctrl4, by: operator }
  - { at: 6.019412s, diskWipe: { node: ctrl1, for: 359.392ms } }
  - { at: 6.284373s, remove: ctrl1, by: operator }
  - { at: 6.825356s, slow: { link: { from: ctrl1, to: ctrl4 }, latency: 0s..2.019899s, for: 1.820439s } }
  - { at: 8.492644s, crash: "@removed", for: 790.66ms }
  - { at: 12.936727s, crash: "@leader", for: 7.425167s }
  - { at: 13.899888s, join: { node: ctrl1 }, by: operator }
  - { at: 15.36886s, clog: { link: { from: ctrl4, to: "@leader" }, for: 2.413889s } }
  - { at: 15.57567s, crash: "@leader", for: 5.647588s }
  - { at: 18.773072s, crash: "@leader", for: 3.833661s, afterSend: { message: append, n: 4 } }
  - { at: 20.438719s, promote: ctrl5, by: operator }
  - { at: 21.320111s, drift: { node: "@follower", ppm: 15ppm } }
requests: []
properties: [ contact-is-with-the-leader ]
