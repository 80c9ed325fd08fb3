name: snapshot-unread-for-removal
summary: a known bug
seed: 1
cluster: { nodes: 3, spares: 1, config: { raft: { electionTimeout: 2s, heartbeatTimeout: 2s, snapshotThreshold: 5, trailingLogs: 0 } }, perNode: { ctrl4: { raft: { snapshotThreshold: 500 } } } }
network: { latency: 1ms }
disk: { latency: 0s }
workload: { clients: 1, rate: 20/s }
duration: 20s
recovery: 0s
faults:
  - { at: 5s, start: ctrl4 }
  - { at: 6s, join: { node: ctrl4 } }
  - { at: 10s, crash: ctrl4, for: 2s }
  - { at: 10.1s, remove: ctrl4 }
properties: [ removal-is-final ]
