name: forwarded-request-waits-longer
summary: a known bug
seed: 1
system: controllers
cluster: { nodes: 3, spares: 1 }
network: { latency: 10ms }
disk: { latency: 0s..10ms, groupCommit: true }
workload: { clients: 0, rate: 0/s, keys: 1, attemptTimeout: 5s, backoff: 50ms..200ms }
duration: 1m0.250001s
recovery: 0s
faults:
  - { at: 15s, isolate: ctrl1 }
  - { at: 30s, join: { node: ctrl4, via: ctrl1 }, by: operator }
requests: []
properties: [ join-bounded ]
