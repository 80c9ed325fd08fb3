name: append-without-skip
summary: a known bug
seed: 1
cluster: { nodes: 4, spares: 1, config: { raft: { electionTimeout: 645.838ms, heartbeatTimeout: 977.453ms, heartbeatInterval: 195.49ms, clockDriftBound: 50ppm, reads: read-index, snapshotThreshold: 3, trailingLogs: 0, maxInflight: 1, maxApplyBatch: 1, applyDelay: 741us } } }
network: { latency: 2.631ms..35.372ms }
disk: { latency: 0s..10ms }
clocks: { drift: 50ppm }
workload: { clients: 0, rate: 0/s, attemptTimeout: 519.573ms, backoff: 50ms..200ms }
duration: 6.316223s
recovery: 0s
faults:
  - { at: 5.177201s, demote: ctrl4, by: operator }
  - { at: 5.757074s, flap: { link: { from: ctrl3, to: "@leader" }, up: 993.407ms, down: 495.029ms, for: 2.008133s } }
  - { at: 5.955851s, remove: ctrl4, by: operator }
requests: []
properties: [ log-matching ]
