name: newcomers-never-vote
summary: a known bug
seed: 1
system: controllers
cluster: { nodes: 3, spares: 0 }
network: { latency: 50ms..200ms }
clocks: { drift: 0ppm..500ppm }
workload: { clients: 2, rate: 4/s }
duration: 4m
faults:
  - { at: 20s, remove: ctrl1, by: operator }
  - { at: 35s, diskWipe: { node: ctrl1, for: 3s } }
  - { at: 40s, join: { node: ctrl1 }, by: operator }
  - { at: 1m20s, remove: ctrl2, by: operator }
  - { at: 1m35s, diskWipe: { node: ctrl2, for: 3s } }
  - { at: 1m40s, join: { node: ctrl2 }, by: operator }
  - { at: 2m20s, remove: ctrl3, by: operator }
  - { at: 2m35s, diskWipe: { node: ctrl3, for: 3s } }
  - { at: 2m40s, join: { node: ctrl3 }, by: operator }
properties: [ acknowledged-is-durable ]
