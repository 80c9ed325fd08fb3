name: no-candidacy-while-changing
summary: a known bug
seed: 5
cluster: { nodes: 4, spares: 2, config: { raft: { electionTimeout: 1.031274s, heartbeatTimeout: 1.277691s, maxAppendEntries: 8, snapshotThreshold: 4, trailingLogs: 1 } } }
network: { latency: 1ms..40ms }
disk: { latency: 0s..10ms }
workload: { clients: 0, rate: 0/s, keys: 3, attemptTimeout: 1.031274s, backoff: 50ms..200ms }
duration: 1m22.993753s
recovery: 0s
faults:
  - { at: 19.871854s, partition: [ [ ctrl6 ], [ ctrl5, ctrl2, ctrl1, ctrl3, ctrl4 ] ], oneWay: true, for: 4.736291s }
  - { at: 21.647962s, start: ctrl6 }
  - { at: 22.235521s, demote: ctrl6, by: operator }
  - { at: 22.544848s, crash: "@leader", for: 3.053209s }
  - { at: 22.60491s, join: { node: ctrl6 }, by: operator }
  - { at: 27.278125s, start: ctrl5 }
  - { at: 27.782885s, join: { node: ctrl5 }, by: operator }
  - { at: 27.919934s, crash: "@leader", for: 5.56345s }
  - { at: 40.865464s, isolate: ctrl5, for: 496.115ms }
  - { at: 40.969596s, promote: ctrl5, by: operator }
  - { at: 42.386988s, remove: ctrl5, by: operator }
  - { at: 42.386988s, remove: ctrl6, by: operator }
  - { at: 51.254877s, isolate: ctrl2, for: 9.327727s }
  - { at: 52.687511s, crash: ctrl3, for: 730.877ms }
  - { at: 59.980282s, transfer: { to: ctrl1 }, by: operator }
  - { at: 1m5.739713s, join: { node: ctrl6, as: learner }, by: operator }
  - { at: 1m16.944152s, remove: ctrl6, by: operator }
  - { at: 1m18.34878s, remove: ctrl6, by: operator }
  - { at: 1m19.530217s, join: { node: ctrl4 }, by: operator }
requests: []
properties: [ leader-returns ]
