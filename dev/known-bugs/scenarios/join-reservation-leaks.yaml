name: join-reservation-leaks
summary: a known bug
seed: 1
system: controllers
cluster: { nodes: 1, spares: 1, config: { raft: { electionTimeout: 1.354183s, heartbeatTimeout: 1.518461s }, controller: { join: { timeout: 21.753092s, stepTimeout: 3.021837s, bindTimeout: 8.511223s, reservationTime: 18.327099s } } } }
network: { latency: 10ms..100ms }
disk: { latency: 0s..10ms, groupCommit: true }
workload: { clients: 0, rate: 0/s, keys: 1, attemptTimeout: 1.354183s, backoff: 50ms..200ms }
duration: 5.678748s
recovery: 0s
faults:
  - { at: 3.409695s, start: ctrl2 }
requests: []
properties: [ deadlines-as-configured ]
