name: join-takes-any-version
summary: a known bug
seed: 93
system: controllers
cluster: { nodes: 3, preferredLeaders: 2, config: { raft: { electionTimeout: 4.304477s, heartbeatTimeout: 2.359814s, heartbeatInterval: 208.668ms, reads: read-index, warnWhenLeaderlessFor: 11.329019s, criticalWhenLeaderlessFor: 15.285606s, leaderlessEndsAfter: 4.787576s }, controller: { heartbeat: { interval: 278.694ms }, join: { timeout: 9.050327s, stepTimeout: 2.436898s, bindTimeout: 7.191569s, reservationTime: 25.792233s } }, discovery: { retry: { min: 981.35ms, max: 2.720509s } } }, perNode: { ctrl3: { raft: { snapshotThreshold: 1, trailingLogs: 2, maxInflight: 5, maxPending: 6, preferredLeader: false } } } }
network: { latency: 50ms..200ms, duplicate: 1.9294% }
disk: { latency: 0s..10ms, groupCommit: true }
workload: { clients: 0, rate: 0/s, attemptTimeout: 4.304477s, backoff: 50ms..200ms, queue: 64 }
duration: 30.354137s
recovery: 0s
faults:
  - { at: 12.170084s, duplicate: { node: "@leader", rate: 100%, for: 25.726ms } }
  - { at: 15.190768s, join: { node: other-version }, by: operator }
  - { at: 16.628492s, diskWipe: { node: "@follower", for: 397.063ms } }
requests: []
properties: [ join-rejects-misfits ]
