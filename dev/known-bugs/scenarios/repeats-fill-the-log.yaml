name: repeats-fill-the-log
summary: a known bug
seed: 1
cluster: { nodes: 4, spares: 1, config: { raft: { electionTimeout: 645.838ms, heartbeatTimeout: 977.453ms, heartbeatInterval: 195.49ms, clockDriftBound: 50ppm, reads: read-index, snapshotThreshold: 3, trailingLogs: 0, maxInflight: 1, maxApplyBatch: 1, applyDelay: 741us } } }
network: { latency: 2.631ms..35.372ms }
disk: { latency: 0s..10ms }
clocks: { drift: 50ppm }
workload: { clients: 1, rate: 0/s, keys: 1, attemptTimeout: 519.573ms, backoff: 50ms..200ms, patience: 20.710478s }
duration: 7.860075s
recovery: 0s
faults:
  - { at: 5.177201s, demote: ctrl4, by: client1 }
  - { at: 5.757074s, flap: { link: { from: ctrl3, to: "@leader" }, up: 993.407ms, down: 495.029ms, for: 2.008133s } }
  - { at: 5.834467s, cut: { from: ctrl2, to: "@leader", for: 2.45072s } }
  - { at: 5.955851s, remove: ctrl4, by: operator }
  - { at: 6.019412s, diskWipe: { node: ctrl1, for: 359.392ms } }
  - { at: 6.284373s, remove: ctrl1, by: operator }
  - { at: 6.825356s, slow: { link: { from: ctrl1, to: ctrl4 }, latency: 0s..2.019899s, for: 1.820439s } }
requests:
  - { at: 683.77ms, client: client1, cas: { key: 2, expected: 1000001, value: 1000001 } }
  - { at: 1.374637s, client: client1, get: { key: 2 } }
  - { at: 2.443927s, client: client1, get: { key: 0 } }
  - { at: 3.010932s, client: client1, cas: { key: 0, value: 1000002 } }
  - { at: 3.456879s, client: client1, cas: { key: 1, value: 1000003 } }
  - { at: 4.4552s, client: client1, cas: { key: 3, value: 1000004 } }
  - { at: 5.155341s, client: client1, cas: { key: 3, expected: 1000004, value: 1000005 } }
  - { at: 6.061876s, client: client1, cas: { key: 0, value: 1000006 } }
  - { at: 7.244043s, client: client1, cas: { key: 2, expected: 1000007, value: 1000007 } }
properties: [ bounded-windows ]
