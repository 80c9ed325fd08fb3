name: last-removal-remembered
summary: a known bug
seed: 1
cluster: { nodes: 2, spares: 1 }
disk: { latency: 0s }
workload: { clients: 1, rate: 0/s }
duration: 1m
recovery: 0s
faults:
  - { at: 2s, start: ctrl3 }
  - { at: 3.775s, slow: { node: operator, latency: 50s, for: 1us } }
  - { at: 3.775s, join: { node: ctrl3 } }
  - { at: 10s, remove: ctrl3 }
  - { at: 10s, diskWipe: { node: ctrl3, for: 1us } }
  - { at: 20s, join: { node: ctrl3 } }
  - { at: 30s, remove: ctrl3 }
properties: [ removal-is-final ]
