name: disks-in-order
summary: a known bug
seed: 1
system: controllers
cluster: { nodes: 5, config: { eviction: { after: 10s } } }
network: { latency: 20ms..100ms }
disk: { latency: 0s..10ms, groupCommit: true }
workload: { clients: 0, rate: 0/s, keys: 1, attemptTimeout: 5s, backoff: 50ms..200ms, patience: 35s }
duration: 3m36.000001s
recovery: 0s
faults:
  - { at: 20s, diskWipe: { node: ctrl4, for: 2s } }
  - { at: 1m, join: { node: ctrl4 }, by: operator }
  - { at: 1m50s, diskWipe: { node: ctrl4, for: 2s } }
  - { at: 2m30s, join: { node: ctrl4 }, by: operator }
  - { at: 3m20s, diskWipe: { node: ctrl4, for: 2s } }
requests: []
properties: [ evicts ]
