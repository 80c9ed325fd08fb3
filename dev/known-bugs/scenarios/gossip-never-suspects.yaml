name: gossip-never-suspects
summary: a known bug
seed: 1
system: controllers
cluster: { nodes: 5, spares: 5 }
network: { latency: 50ms..200ms }
disk: { latency: 0s..10ms, groupCommit: true }
clocks: { drift: 399ppm }
workload: { clients: 0, rate: 0/s, keys: 2, attemptTimeout: 5s, backoff: 50ms..200ms, patience: 1m }
duration: 1m38.600001s
recovery: 0s
faults:
  - { at: 20s, start: ctrl6 }
  - { at: 22s, join: { node: ctrl6 }, by: operator }
  - { at: 50s, remove: ctrl1, by: operator }
  - { at: 1m5s, crash: ctrl1 }
  - { at: 1m15s, start: ctrl7 }
  - { at: 1m17s, join: { node: ctrl7 }, by: operator }
requests: []
properties: [ gossip-buries ]
