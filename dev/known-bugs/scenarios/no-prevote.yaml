name: no-prevote
summary: a known bug
seed: 1
cluster: { nodes: 3, config: { raft: { electionTimeout: 2.416732s, heartbeatTimeout: 2.314013s, snapshotThreshold: 79, trailingLogs: 0 } } }
network: { latency: 1ms..50ms }
disk: { latency: 0s..10ms }
workload: { clients: 0, rate: 0/s, keys: 3, attemptTimeout: 2.416732s, backoff: 50ms..200ms }
duration: 39.083272s
recovery: 0s
faults:
  - { at: 9.224598s, isolate: "@leader", for: 21.803987s }
requests: []
properties: [ leader-stays ]
