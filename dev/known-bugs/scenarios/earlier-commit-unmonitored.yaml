name: earlier-commit-unmonitored
summary: a known bug
seed: 1
system: controllers
cluster: { nodes: 3, spares: 1 }
network: { latency: 10ms }
disk: { latency: 0s..10ms, groupCommit: true }
workload: { clients: 0, rate: 0/s, keys: 1, attemptTimeout: 5s, backoff: 50ms..200ms }
duration: 22.303467s
recovery: 0s
faults:
  - { at: 12s, transfer: { to: ctrl1 }, by: operator }
  - { at: 20s, start: ctrl4 }
  - { at: 20s, isolate: ctrl3, for: 1.2s }
  - { at: 20s, join: { node: ctrl4, as: learner, via: ctrl1 }, by: operator }
  - { at: 21s, isolate: ctrl2, for: 5s }
  - { at: 21s, remove: ctrl4, via: ctrl1, by: operator }
  - { at: 21.2s, crash: ctrl3, for: 1ms, afterSave: 1 }
requests: []
properties: [ peers-are-the-members ]
