name: timeout-now-before-caught-up
summary: a known bug
seed: 41
cluster: { nodes: 5, config: { raft: { electionTimeout: 645.838ms, heartbeatTimeout: 977.453ms, heartbeatInterval: 195.49ms, clockDriftBound: 50ppm, reads: read-index, snapshotThreshold: 3, trailingLogs: 0, maxInflight: 1, maxApplyBatch: 1, applyDelay: 741us } } }
network: { latency: 2.631ms..35.372ms }
disk: { latency: 0s..10ms }
clocks: { drift: 50ppm }
workload: { clients: 1, rate: 0/s, keys: 1, attemptTimeout: 519.573ms, backoff: 50ms..200ms, patience: 20.710478s }
duration: 8.900776s
recovery: 0s
faults:
  - { at: 5.177201s, crash: "@leader", for: 4.671199s }
  - { at: 5.450381s, join: { node: ctrl4 }, by: client1 }
  - { at: 5.50746s, isolate: "@leader", for: 8.049473s }
  - { at: 6.907081s, crash: "@leader", for: 4.080822s, afterSend: { message: append, n: 3 } }
  - { at: 8.266519s, transfer: {}, by: operator }
  - { at: 8.266519s, transfer: {}, by: operator }
requests:
  - { at: 5.199467s, client: client1, get: { key: 2 } }
  - { at: 5.922852s, client: client1, cas: { key: 3, expected: 1000033, value: 1000040 } }
  - { at: 6.015084s, client: client1, cas: { key: 1, expected: 1000041, value: 1000041 } }
  - { at: 6.526767s, client: client1, cas: { key: 2, expected: 1000037, value: 1000042 } }
  - { at: 7.061114s, client: client1, get: { key: 1 } }
  - { at: 8.288166s, client: client1, cas: { key: 2, expected: 1000042, value: 1000043 } }
  - { at: 8.592392s, client: client1, cas: { key: 3, value: 1000044 } }
properties: [ transfers-when-caught-up ]
