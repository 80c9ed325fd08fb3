name: removed-server-disrupts
summary: a known bug
seed: 1
cluster: { nodes: 4, config: { raft: { electionTimeout: 1s, heartbeatTimeout: 1s } } }
network: { latency: 1ms..40ms }
workload: { clients: 0 }
duration: 1m
faults:
  - { at: 10s, isolate: ctrl4, for: 30s }
  - { at: 15s, remove: ctrl4 }
properties: [ leader-stays ]
