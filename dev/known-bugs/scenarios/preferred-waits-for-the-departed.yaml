name: preferred-waits-for-the-departed
summary: a known bug
seed: 1
system: controllers
cluster: { nodes: 4, preferredLeaders: 2, config: { raft: { electionTimeout: 500ms, heartbeatTimeout: 500ms } } }
network: { latency: 1ms..5ms }
disk: { latency: 0s }
workload: { clients: 1, rate: 0/s }
duration: 50s
recovery: 0s
faults:
  - { at: 20s, transfer: { to: ctrl1 } }
  - { at: 21s, remove: ctrl3, by: operator }
properties: [ preferred-leads ]
