name: join-as-voter
summary: a known bug
seed: 71
system: controllers
cluster: { nodes: 4, spares: 1, config: { raft: { electionTimeout: 1.354183s, heartbeatTimeout: 1.518461s, snapshotThreshold: 4, trailingLogs: 0 }, controller: { join: { timeout: 21.753092s, stepTimeout: 3.021837s, bindTimeout: 8.511223s, reservationTime: 18.327099s } } } }
network: { latency: 10ms..100ms }
disk: { latency: 0s..10ms, groupCommit: true }
workload: { clients: 1, rate: 0/s, keys: 1, attemptTimeout: 1.354183s, backoff: 50ms..200ms }
duration: 10.226853s
recovery: 0s
faults:
  - { at: 3.069983s, start: ctrl5 }
  - { at: 4.20234s, join: { node: ctrl5, via: ctrl5 }, by: operator }
requests:
  - { at: 3.733888s, client: client1, cas: { key: 4, value: 1000006 } }
  - { at: 3.915123s, client: client1, get: { key: 0 } }
properties: [ join-enters-as-learner ]
