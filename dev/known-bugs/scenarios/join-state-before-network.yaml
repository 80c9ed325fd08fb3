name: join-state-before-network
summary: a known bug
seed: 61
system: controllers
cluster: { nodes: 3, spares: 1, config: { raft: { electionTimeout: 1.354183s, heartbeatTimeout: 1.518461s, snapshotThreshold: 1, trailingLogs: 0 }, controller: { join: { timeout: 21.753092s, stepTimeout: 3.021837s, bindTimeout: 8.511223s, reservationTime: 18.327099s } } } }
network: { latency: 10ms..100ms }
disk: { latency: 0s..10ms, groupCommit: true }
workload: { clients: 0, rate: 0/s, keys: 1, attemptTimeout: 1.354183s, backoff: 50ms..200ms }
duration: 9.86381s
recovery: 0s
faults:
  - { at: 3.33465s, start: ctrl4 }
requests: []
properties: [ join-order ]
