name: join-ignores-initialised
summary: a known bug
seed: 3
system: controllers
cluster: { nodes: 5, spares: 3, config: { raft: { electionTimeout: 1.917297s, heartbeatTimeout: 1.810661s, snapshotThreshold: 55, trailingLogs: 12 }, controller: { join: { timeout: 9.590006s, stepTimeout: 3.405794s, bindTimeout: 9.190126s, reservationTime: 42.704723s } } } }
network: { latency: 10ms..100ms }
disk: { latency: 0s..10ms, groupCommit: true }
workload: { clients: 0, rate: 0/s, keys: 1, attemptTimeout: 1.917297s, backoff: 50ms..200ms }
duration: 10.344341s
recovery: 0s
faults:
  - { at: 2.613086s, remove: ctrl6, by: operator }
  - { at: 3.272673s, diskWipe: { node: "@removed", for: 494.947ms } }
  - { at: 3.76762s, start: ctrl6 }
  - { at: 3.76762s, start: ctrl6 }
  - { at: 4.897419s, join: { node: ctrl6, via: "@follower" }, by: operator }
  - { at: 6.899439s, isolate: "@leader", for: 3.124587s }
  - { at: 7.264816s, cut: { from: "@leader", to: ctrl6, for: 20.3205s } }
  - { at: 8.621793s, join: { node: ctrl6, via: "@follower" }, by: operator }
requests: []
properties: [ join-rejects-initialised ]
