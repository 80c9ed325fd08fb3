name: join-not-reserved
summary: a known bug
seed: 1
system: controllers
cluster: { nodes: 1, spares: 2, config: { discovery: { retry: { min: 500ms, max: 1s } } } }
network: { latency: 10ms }
disk: { latency: 0s..10ms, groupCommit: true }
workload: { clients: 0, rate: 0/s, keys: 1, attemptTimeout: 5s, backoff: 50ms..200ms }
duration: 35.078596s
recovery: 0s
faults:
  - { at: 1s, partition: [ [ ctrl1 ], [ ctrl2, ctrl3 ] ], for: 19s }
  - { at: 2s, start: ctrl2 }
  - { at: 3s, init: ctrl2, by: operator }
  - { at: 14s, crash: ctrl2, afterSend: { message: join-reserve, n: 1 } }
  - { at: 15s, start: ctrl3 }
  - { at: 35s, join: { node: ctrl3, via: ctrl1 }, by: operator }
requests: []
properties: [ join-atomic ]
