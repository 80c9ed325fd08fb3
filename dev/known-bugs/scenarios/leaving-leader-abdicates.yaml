name: leaving-leader-abdicates
summary: a known bug
seed: 2
system: controllers
cluster: { nodes: 3, spares: 3 }
network: { latency: 10ms }
workload: { clients: 0 }
duration: 1m10s
recovery: 0s
faults:
  - { at: 10s, start: ctrl4 }
  - { at: 10s, start: ctrl5 }
  - { at: 10s, start: ctrl6 }
  - { at: 15s, join: { node: ctrl4 } }
  - { at: 17s, join: { node: ctrl5 } }
  - { at: 19s, join: { node: ctrl6 } }
  - { at: 25s, remove: ctrl1 }
  - { at: 40s, remove: ctrl2 }
  - { at: 55s, remove: ctrl3 }
properties: [ replacement-without-downtime ]
