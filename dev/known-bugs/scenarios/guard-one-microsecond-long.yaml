name: guard-one-microsecond-long
summary: a known bug
seed: 1
cluster: { nodes: 3, config: { raft: { electionTimeout: 250ms, heartbeatTimeout: 250ms, clockDriftBound: 1ppm } } }
network: { latency: 0s }
disk: { latency: 0s }
workload: { clients: 0, rate: 0/s }
duration: 10s
recovery: 0s
faults:
  - { at: 2s, transfer: { to: ctrl1 } }
  - { at: 3s, drift: { node: ctrl1, ppm: -1ppm } }
  - { at: 3s, drift: { node: ctrl2, ppm: 1ppm } }
  - { at: 3s, drift: { node: ctrl3, ppm: 1ppm } }
properties: [ lease-covered ]
