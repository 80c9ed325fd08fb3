name: window-never-narrows
summary: a known bug
seed: 1
cluster: { nodes: 3, config: { raft: { electionTimeout: 500ms, heartbeatTimeout: 500ms, maxAppendEntries: 1, snapshotThreshold: 8192, maxInflight: 300 } } }
network: { latency: 200us..2ms }
disk: { latency: 0s }
workload: { clients: 10, rate: 100/s, mix: { put: 1 } }
duration: 13s
recovery: 0s
faults:
  - { at: 2s, isolate: "@follower", for: 9s }
properties: [ no-storm ]
