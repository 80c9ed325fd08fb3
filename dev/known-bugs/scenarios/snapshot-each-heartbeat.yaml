name: snapshot-each-heartbeat
summary: a known bug
seed: 1
cluster: { nodes: 4, spares: 1, config: { raft: { electionTimeout: 645.838ms, heartbeatTimeout: 977.453ms, heartbeatInterval: 195.49ms, clockDriftBound: 50ppm, reads: read-index, snapshotThreshold: 3, trailingLogs: 0, maxInflight: 1, maxApplyBatch: 1, applyDelay: 741us } } }
network: { latency: 2.631ms..35.372ms }
disk: { latency: 0s..10ms }
clocks: { drift: 50ppm }
workload: { clients: 0, rate: 0/s, keys: 1, attemptTimeout: 519.573ms, backoff: 50ms..200ms, patience: 20.710478s }
duration: 54.773217s
recovery: 0s
faults:
  - { at: 5.177201s, demote: ctrl4, by: operator }
  - { at: 5.757074s, flap: { link: { from: ctrl3, to: "@leader" }, up: 993.407ms, down: 495.029ms, for: 2.008133s } }
  - { at: 5.955851s, remove: ctrl4, by: operator }
  - { at: 6.019412s, diskWipe: { node: ctrl1, for: 359.392ms } }
  - { at: 6.284373s, remove: ctrl1, by: operator }
  - { at: 6.825356s, slow: { link: { from: ctrl1, to: ctrl4 }, latency: 0s..2.019899s, for: 1.820439s } }
  - { at: 8.492644s, crash: ctrl4, for: 790.66ms }
  - { at: 12.936727s, crash: "@leader", for: 7.425167s }
  - { at: 13.899888s, join: { node: ctrl1 }, by: operator }
  - { at: 20.438719s, promote: ctrl5, by: operator }
  - { at: 21.320111s, drift: { node: ctrl2, ppm: 15ppm } }
  - { at: 23.299633s, slow: { node: "@leader", latency: 0s..5.438375s, for: 619.325ms } }
  - { at: 26.903608s, join: { node: ctrl1 }, by: operator }
  - { at: 37.159334s, clog: { link: { from: "@leader", to: ctrl5 }, for: 1.883428s } }
  - { at: 37.597948s, isolate: ctrl3, for: 14.710294s }
  - { at: 38.277516s, crash: "@leader", for: 8.346245s }
  - { at: 39.041665s, isolate: "@leader", for: 6.455264s }
  - { at: 39.482063s, crash: "@leader", for: 2.258417s }
  - { at: 41.263397s, start: ctrl5 }
  - { at: 41.510416s, join: { node: ctrl5, as: learner }, by: operator }
  - { at: 42.003442s, diskWipe: { node: ctrl4, for: 523.704ms } }
  - { at: 42.003442s, remove: ctrl4, by: operator }
  - { at: 42.527146s, start: ctrl4 }
  - { at: 43.14442s, join: { node: ctrl4 }, by: operator }
  - { at: 45.960558s, transfer: {}, by: operator }
  - { at: 45.960558s, transfer: {}, by: operator }
  - { at: 46.805598s, isolate: ctrl2, for: 9.141796s }
  - { at: 51.148105s, join: { node: ctrl4, as: learner }, by: operator }
requests: []
properties: [ bounded-resends ]
