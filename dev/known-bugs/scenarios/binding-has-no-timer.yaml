name: binding-has-no-timer
summary: a known bug
seed: 1
system: controllers
cluster: { nodes: 3, spares: 1, preferredLeaders: 2, config: { raft: { electionTimeout: 4.304477s, heartbeatTimeout: 2.359814s, heartbeatInterval: 208.668ms, reads: read-index, warnWhenLeaderlessFor: 11.329019s, criticalWhenLeaderlessFor: 15.285606s, leaderlessEndsAfter: 4.787576s }, controller: { heartbeat: { interval: 278.694ms }, join: { timeout: 9.050327s, stepTimeout: 2.436898s, bindTimeout: 7.191569s, reservationTime: 25.792233s } }, discovery: { retry: { min: 981.35ms, max: 2.720509s } } }, perNode: { ctrl3: { raft: { snapshotThreshold: 1, trailingLogs: 2, maxInflight: 5, maxPending: 6, preferredLeader: false } } } }
network: { latency: 50ms..200ms, duplicate: 1.9294% }
disk: { latency: 0s..10ms, groupCommit: true }
workload: { clients: 0, rate: 0/s, attemptTimeout: 4.304477s, backoff: 50ms..200ms, queue: 64 }
duration: 50.720002s
recovery: 0s
faults:
  - { at: 0s, start: ctrl4 }
  - { at: 3.211059s, join: { node: ctrl4, via: ctrl3 }, by: operator }
  - { at: 34.251784s, after: { state: removal-committed, delay: 294.692ms, within: 3.912799s }, diskWipe: { node: ctrl4, for: 140.605ms } }
  - { at: 34.251784s, after: { state: leader-serving, delay: 400ms, within: 3.112799s }, join: { node: ctrl4, via: ctrl4 }, by: operator }
  - { at: 34.251784s, after: { state: leader-serving, within: 3.112799s }, remove: ctrl4, via: "@leader", by: operator }
  - { at: 34.251784s, after: { state: removal-committed, delay: 731.389ms, within: 3.912799s }, join: { node: "@peer", via: ctrl3, address: tls:nowhere.lockstep:1280 }, by: operator }
  - { at: 34.251784s, after: { state: join-reserve, within: 9.338397s }, join: { node: "@peer", as: learner, via: ctrl1 }, by: operator }
  - { at: 37.364583s, after: { state: addition-proposed, within: 10.809846s }, crash: "@peer", for: 12.129056s }
requests: []
properties: [ work-gets-done ]
