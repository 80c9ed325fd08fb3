name: suffrage-ignored
summary: a known bug
seed: 1
system: controllers
cluster: { nodes: 4, spares: 3, config: { raft: { electionTimeout: 1.354183s, heartbeatTimeout: 1.518461s, snapshotThreshold: 79, trailingLogs: 0 }, controller: { join: { timeout: 21.753092s, stepTimeout: 3.021837s, bindTimeout: 8.511223s, reservationTime: 18.327099s } } } }
network: { latency: 10ms..100ms }
disk: { latency: 0s..10ms, groupCommit: true }
workload: { clients: 0, rate: 0/s, keys: 1, attemptTimeout: 1.354183s, backoff: 50ms..200ms }
duration: 16.621979s
recovery: 0s
faults:
  - { at: 15.042491s, remove: ctrl5, by: operator }
  - { at: 15.100267s, pause: { node: "@leader", for: 655.851ms } }
  - { at: 16.413133s, demote: "@leader", by: operator }
requests: []
properties: [ wish-is-committed ]
