name: unknown-leader-not-echoed
summary: a known bug
seed: 1
system: controllers
cluster: { nodes: 3, spares: 1, config: { raft: { maxAppendEntries: 1, maxInflight: 1 } } }
network: { latency: 100ms }
workload: { clients: 1, rate: 2/s }
duration: 1m20s
recovery: 0s
faults:
  - { at: 0s, isolate: ctrl2, for: 1m10s }
  - { at: 30s, start: ctrl4 }
  - { at: 1m, transfer: { to: ctrl4, via: "@leader" } }
properties: [ converges-in-3s ]
