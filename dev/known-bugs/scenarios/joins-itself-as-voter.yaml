name: joins-itself-as-voter
summary: a known bug
seed: 2
system: controllers
cluster: { nodes: 4, spares: 2, config: { raft: { electionTimeout: 1.751599s, heartbeatTimeout: 1.312072s, snapshotThreshold: 61, trailingLogs: 4 }, controller: { join: { timeout: 21.612735s, stepTimeout: 3.852812s, bindTimeout: 11.925601s, reservationTime: 39.348706s } } } }
network: { latency: 10ms..100ms }
disk: { latency: 0s..10ms, groupCommit: true }
workload: { clients: 0, rate: 0/s, keys: 1, attemptTimeout: 1.751599s, backoff: 50ms..200ms }
duration: 4.480015s
recovery: 0s
faults:
  - { at: 3.742385s, start: ctrl5 }
  - { at: 3.778963s, join: { node: ctrl5, as: learner, via: ctrl5 }, by: operator }
requests: []
properties: [ joins-as-asked ]
