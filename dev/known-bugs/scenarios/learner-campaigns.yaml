name: learner-campaigns
summary: a known bug
seed: 4
cluster: { nodes: 3, config: { raft: { electionTimeout: 1.031274s, heartbeatTimeout: 1.277691s, maxAppendEntries: 8, snapshotThreshold: 4, trailingLogs: 1 } } }
network: { latency: 1ms..40ms }
disk: { latency: 0s..10ms }
workload: { clients: 0, rate: 0/s, keys: 3, attemptTimeout: 1.031274s, backoff: 50ms..200ms }
duration: 12.332817s
recovery: 0s
faults:
  - { at: 4.61793s, demote: ctrl1, by: operator }
  - { at: 5.405922s, crash: "@leader", for: 4.61793s }
  - { at: 5.51776s, isolate: ctrl1, for: 101.77ms }
  - { at: 5.579953s, crash: ctrl1, for: 3.141972s }
requests: []
properties: [ counts-only-members ]
