name: refused-vote-puts-off-election
summary: a known bug
seed: 3
cluster: { nodes: 7, spares: 1, config: { raft: { electionTimeout: 60ms, heartbeatTimeout: 40ms, heartbeatInterval: 20ms, clockDriftBound: 50000ppm, reads: read-index, maxAppendEntries: 4, trailingLogs: 0, maxInflight: 3, maxPending: 3, maxApplyBatch: 3 } } }
network: { latency: 1.234ms..14.453ms, duplicate: 3.4016% }
disk: { latency: 0s..10ms }
clocks: { drift: 50000ppm }
workload: { clients: 2, rate: 0/s, keys: 1, attemptTimeout: 259.904ms, backoff: 50ms..200ms, patience: 15.396311s }
duration: 1.498862s
recovery: 0s
faults:
  - { at: 806.962ms, crash: ctrl4, for: 83.706ms }
  - { at: 1.285067s, isolate: ctrl1, for: 126.731ms, afterSend: { message: append, n: 1 } }
  - { at: 1.285067s, isolate: ctrl2, for: 811.877ms, afterSend: { message: append, n: 10 } }
  - { at: 1.285067s, crash: ctrl3, for: 66.54ms, afterSend: { message: append, n: 26 } }
  - { at: 1.285067s, isolate: ctrl4, for: 637.862ms, afterSend: { message: append, n: 23 } }
  - { at: 1.285067s, isolate: ctrl5, for: 117.407ms, afterSend: { message: append, n: 17 } }
  - { at: 1.285067s, isolate: ctrl6, for: 31.725ms, afterSend: { message: append, n: 1 } }
  - { at: 1.285067s, isolate: ctrl7, for: 421.869ms, afterSend: { message: append, n: 25 } }
  - { at: 1.285067s, isolate: ctrl8, for: 200.441ms, afterSend: { message: append, n: 18 } }
  - { at: 1.315315s, remove: ctrl3, by: operator }
  - { at: 1.430037s, diskWipe: { node: "@removed", for: 199.893ms } }
  - { at: 1.430038s, diskWipe: { node: "@removed", for: 860.707ms } }
  - { at: 1.49343s, diskWipe: { node: "@removed", for: 479.624ms } }
  - { at: 1.493431s, diskWipe: { node: "@removed", for: 409.821ms } }
requests:
  - { at: 282.449ms, client: client1, put: { key: 0, value: 1000001 } }
  - { at: 766.3ms, client: client2, put: { key: 0, value: 2000001 } }
  - { at: 1.08857s, client: client1, put: { key: 0, value: 1000002 } }
  - { at: 1.404075s, client: client2, put: { key: 0, value: 2000002 } }
properties: [ election-timer-discipline ]
