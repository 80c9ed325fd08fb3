name: learner-chosen-as-successor
summary: a known bug
seed: 87
system: controllers
cluster: { nodes: 3, preferredLeaders: 2, config: { raft: { electionTimeout: 4.304477s, heartbeatTimeout: 2.359814s, heartbeatInterval: 208.668ms, reads: read-index, warnWhenLeaderlessFor: 11.329019s, criticalWhenLeaderlessFor: 15.285606s, leaderlessEndsAfter: 4.787576s }, controller: { heartbeat: { interval: 278.694ms }, join: { timeout: 9.050327s, stepTimeout: 2.436898s, bindTimeout: 7.191569s, reservationTime: 25.792233s } }, discovery: { retry: { min: 981.35ms, max: 2.720509s } } }, perNode: { ctrl3: { raft: { snapshotThreshold: 1, trailingLogs: 2, maxInflight: 5, maxPending: 6, preferredLeader: false } } } }
network: { latency: 50ms..200ms, duplicate: 1.9294% }
disk: { latency: 0s..10ms, groupCommit: true }
workload: { clients: 0, rate: 0/s, attemptTimeout: 4.304477s, backoff: 50ms..200ms, queue: 64 }
duration: 20.529074s
recovery: 0s
acceptance: [ transfer ]
faults:
  - { at: 13.328582s, demote: ctrl1, by: operator }
  - { at: 13.756883s, pause: { node: ctrl1, for: 107.9ms } }
  - { at: 13.77378s, crash: "@leader", for: 669us }
requests: []
properties: [ accepts-work ]
