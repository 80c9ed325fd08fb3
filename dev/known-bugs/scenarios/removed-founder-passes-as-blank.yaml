name: removed-founder-passes-as-blank
summary: a known bug
seed: 1
system: controllers
cluster: { nodes: 4 }
network: { latency: 50ms..200ms }
workload: { clients: 0 }
duration: 40s
recovery: 5s
faults:
  - { at: 12s, transfer: { to: ctrl1 } }
  - { at: 15s, remove: ctrl3 }
  - { at: 17s, join: { node: "@removed", via: "@leader" } }
  - { at: 25s, diskWipe: { node: ctrl2, for: 1ms } }
  - { at: 25.02s, init: ctrl2 }
  - { at: 27s, join: { node: ctrl2, via: "@leader" } }
properties: [ join-rejects-initialised ]
