name: guarded-candidate-stops
summary: a known bug
seed: 2
system: controllers
cluster: { nodes: 3, config: { raft: { electionTimeout: 1s, heartbeatTimeout: 3s } } }
network: { latency: 100ms }
disk: { latency: 0s }
workload: { clients: 0, rate: 0/s }
duration: 40s
recovery: 0s
faults:
  - { at: 20s, transfer: { to: "@follower" } }
  - { at: 20.25s, partition: [ [ ctrl1 ], [ ctrl2 ], [ ctrl3 ] ] }
properties: [ work-gets-done ]
