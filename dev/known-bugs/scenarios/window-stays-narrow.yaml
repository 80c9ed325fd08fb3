name: window-stays-narrow
summary: a known bug
seed: 1
cluster: { nodes: 3, config: { raft: { electionTimeout: 500ms, heartbeatTimeout: 500ms, maxAppendEntries: 1, maxInflight: 100 } } }
network: { latency: 5ms..21ms }
disk: { latency: 0s }
workload: { clients: 10, rate: 100/s, mix: { put: 1 } }
duration: 15s
recovery: 0s
faults:
  - { at: 8s, isolate: "@follower", for: 5s }
properties: [ entries-leave-at-once ]
