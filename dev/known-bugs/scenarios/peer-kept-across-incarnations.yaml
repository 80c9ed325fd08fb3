name: peer-kept-across-incarnations
summary: a known bug
seed: 2
system: controllers
cluster: { nodes: 5, spares: 1, config: { raft: { electionTimeout: 1.389013s, heartbeatTimeout: 1.575098s, heartbeatInterval: 525.032ms, clockDriftBound: 50ppm, maxAppendEntries: 1, snapshotThreshold: 4, trailingLogs: 1, maxInflight: 7, maxApplyBatch: 1, applyDelay: 8.99ms, warnWhenLeaderlessFor: 40.75367s }, controller: { heartbeat: { base_timeout: 4.619396s, interval: 863.379ms }, state_sync_interval: 14.95506s }, eviction: { after: 11.819643s } } }
network: { latency: 10ms..100ms, clientLatency: 100us..25ms }
disk: { latency: 9.447ms, groupCommit: true }
clocks: { drift: 13ppm }
workload: { clients: 0, rate: 0/s, keys: 2, attemptTimeout: 4.064303s, backoff: 50ms..200ms, patience: 39.682025s }
duration: 20.277587s
recovery: 0s
faults:
  - { at: 5.30039s, crash: ctrl5, for: 10.654091s }
  - { at: 7.921661s, remove: ctrl2, by: operator }
  - { at: 10.542932s, diskWipe: { node: "@removed", for: 655.318ms } }
  - { at: 12.95498s, crash: "@leader", for: 3.024038s }
requests: []
properties: [ peers-are-the-members ]
