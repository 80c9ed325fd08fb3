name: lease-ignores-new-voters
summary: a known bug
seed: 28
cluster: { nodes: 3, config: { raft: { electionTimeout: 1.875945s, heartbeatTimeout: 1.715992s, maxAppendEntries: 6, snapshotThreshold: 31, trailingLogs: 5 } } }
network: { latency: 1ms..40ms }
disk: { latency: 0s..10ms }
workload: { clients: 0, rate: 0/s, keys: 3, attemptTimeout: 1.875945s, backoff: 50ms..200ms }
duration: 15.606029s
recovery: 0s
faults:
  - { at: 7.183874s, remove: ctrl1, by: operator }
  - { at: 8.438383s, isolate: "@leader", for: 3.219666s }
  - { at: 11.257636s, crash: ctrl1, for: 756.456ms }
requests: []
properties: [ counts-only-members ]
