name: longer-log-beats-later-term
summary: a known bug
seed: 93
system: controllers
cluster: { nodes: 4, preferredLeaders: 2, starts: 0s..4s, config: { raft: { electionTimeout: 4.929923s, heartbeatTimeout: 1.310665s, heartbeatInterval: 253.164ms, maxAppendEntries: 2, snapshotThreshold: 1, trailingLogs: 0, maxInflight: 2, maxPending: 2, warnWhenLeaderlessFor: 10.951498s, criticalWhenLeaderlessFor: 13.50752s, leaderlessEndsAfter: 7.964787s }, controller: { heartbeat: { interval: 326.026ms }, join: { timeout: 14.896439s, stepTimeout: 1.206196s, bindTimeout: 5.458608s, reservationTime: 17.028881s } }, discovery: { bootstrapExpect: 4, retry: { min: 557.229ms, max: 2.354258s } } } }
network: { latency: 50ms..200ms, duplicate: 0.5729% }
disk: { latency: 0s..10ms, groupCommit: true }
workload: { clients: 0, rate: 0/s, attemptTimeout: 4.929923s, backoff: 50ms..200ms, queue: 64 }
discovery: { truth: 0s..8s }
duration: 50.761702s
recovery: 0s
acceptance: [ conflictingLogs ]
faults:
  - { at: 7.326725s, slow: { node: ctrl1, latency: 0s..3s, for: 15s } }
  - { at: 31.408877s, join: { node: ctrl2, via: ctrl3, address: tls:nowhere.lockstep:1280 }, by: operator }
  - { at: 31.792911s, demote: "@learner", by: operator }
  - { at: 37.134712s, join: { node: "@leader" }, by: operator }
requests: []
properties: [ votes-for-up-to-date ]
