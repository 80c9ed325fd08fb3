name: join-takes-any-address
summary: a known bug
seed: 99
system: controllers
cluster: { nodes: 3, spares: 1, config: { raft: { electionTimeout: 1.751599s, heartbeatTimeout: 1.312072s, snapshotThreshold: 2, trailingLogs: 0 }, controller: { join: { timeout: 21.612735s, stepTimeout: 3.852812s, bindTimeout: 11.925601s, reservationTime: 39.348706s } } } }
network: { latency: 10ms..100ms }
disk: { latency: 0s..10ms, groupCommit: true }
workload: { clients: 0, rate: 0/s, keys: 1, attemptTimeout: 1.751599s, backoff: 50ms..200ms }
duration: 12.746151s
recovery: 0s
faults:
  - { at: 6.093773s, start: ctrl4 }
  - { at: 6.303485s, transfer: { to: ctrl1 }, by: operator }
  - { at: 6.303485s, join: { node: ctrl4, as: learner, via: ctrl2, address: ctrl1 }, by: operator }
requests: []
properties: [ join-rejects-misfits ]
