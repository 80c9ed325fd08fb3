name: replaced-member-keeps-old-status
summary: a known bug
seed: 1
system: controllers
cluster: { nodes: 5 }
network: { latency: 50ms..200ms }
workload: { clients: 0 }
duration: 45s
recovery: 0s
faults:
  - { at: 12s, transfer: { to: ctrl1 } }
  - { at: 15s, isolate: ctrl2, for: 15s }
  - { at: 16s, remove: ctrl3 }
  - { at: 19s, diskWipe: { node: ctrl3, for: 100ms } }
  - { at: 20s, join: { node: ctrl3, via: "@leader" } }
properties: [ converges-in-3s ]
