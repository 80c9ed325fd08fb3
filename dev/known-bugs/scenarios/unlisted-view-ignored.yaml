name: unlisted-view-ignored
summary: a known bug
seed: 1
system: controllers
cluster: { nodes: 3, spares: 1, config: { raft: { maxAppendEntries: 1, maxInflight: 1 } } }
network: { latency: 100ms }
workload: { clients: 1, rate: 2/s }
duration: 1m30s
recovery: 0s
faults:
  - { at: 0s, isolate: ctrl2, for: 1m10s }
  - { at: 30s, start: ctrl4 }
  - { at: 1m, transfer: { to: ctrl4, via: "@leader" } }
  - { at: 1m9s, cut: { from: ctrl2, to: ctrl3 } }
properties: [ converges-in-3s ]
