name: removal-leaves-no-quorum
summary: a known bug
seed: 1
cluster: { nodes: 3 }
network: { latency: 1ms..5ms }
workload: { clients: 2, rate: 2/s }
duration: 20s
faults:
  - { at: 5s, transfer: { to: ctrl1 } }
  - { at: 8s, diskWipe: { node: ctrl3, for: 1s } }
  - { at: 12s, remove: ctrl2 }
properties: [ serves ]
