name: binding-always-refused
summary: a known bug
seed: 2
system: controllers
cluster: { nodes: 5, spares: 5 }
network: { latency: 50ms..200ms }
disk: { latency: 0s..10ms, groupCommit: true }
clocks: { drift: 399ppm }
workload: { clients: 0, rate: 0/s, keys: 2, attemptTimeout: 5s, backoff: 50ms..200ms, patience: 1m }
duration: 27.630732s
recovery: 0s
faults:
  - { at: 20s, start: ctrl6 }
requests: []
properties: [ lone-request-succeeds ]
