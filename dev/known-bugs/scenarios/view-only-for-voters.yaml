name: view-only-for-voters
summary: a known bug
seed: 3
system: controllers
cluster: { nodes: 5, spares: 2, config: { raft: { electionTimeout: 4.768431s, heartbeatTimeout: 1.724744s, voteGuard: timeout, leaderLeaseTimeout: 857.68ms, clockDriftBound: 5000ppm, snapshotThreshold: 23, trailingLogs: 6 }, controller: { join: { timeout: 14.021726s, stepTimeout: 1.94366s, bindTimeout: 5.317823s, reservationTime: 22.760977s } }, discovery: { retry: { min: 591.8ms, max: 2.602345s } } } }
network: { latency: 50ms..200ms, duplicate: 1.358% }
disk: { latency: 0s..10ms, groupCommit: true }
clocks: { drift: 5000ppm }
workload: { clients: 0, rate: 0/s, attemptTimeout: 4.768431s, backoff: 50ms..200ms, queue: 64 }
duration: 15.900272s
recovery: 0s
faults:
  - { at: 0s, after: { state: log-emptied, within: 15s }, redeliver: "@actor" }
  - { at: 4.549102s, start: ctrl6 }
  - { at: 5.429774s, join: { node: ctrl6, via: ctrl1 }, by: operator }
  - { at: 8.319971s, join: { node: foreign, via: ctrl4 }, by: operator }
  - { at: 10.2182s, join: { node: ctrl5, via: ctrl1, address: tls:nowhere.lockstep:1280 }, by: operator }
  - { at: 11.700271s, demote: "@follower", via: "@leader", by: operator }
  - { at: 12.900271s, partition: [ [ "@follower" ], [ "@learner" ] ], oneWay: true, for: 3.6s }
requests: []
properties: [ converges-in-3s ]
