name: forward-timer-runs-once
summary: a known bug
seed: 68
system: controllers
cluster: { nodes: 2, preferredLeaders: 2, config: { raft: { electionTimeout: 4.304477s, heartbeatTimeout: 2.359814s, heartbeatInterval: 208.668ms, reads: read-index, warnWhenLeaderlessFor: 11.329019s, criticalWhenLeaderlessFor: 15.285606s, leaderlessEndsAfter: 4.787576s }, controller: { heartbeat: { interval: 278.694ms }, join: { timeout: 9.050327s, stepTimeout: 2.436898s, bindTimeout: 7.191569s, reservationTime: 25.792233s } }, discovery: { retry: { min: 981.35ms, max: 2.720509s } } }, perNode: { ctrl2: { raft: { snapshotThreshold: 1, trailingLogs: 2, maxInflight: 5, maxPending: 6, preferredLeader: false } } } }
network: { latency: 50ms..200ms, duplicate: 1.9294% }
disk: { latency: 0s..10ms, groupCommit: true }
workload: { clients: 10, rate: 0/s, visits: 1/s, lists: 0.3/s, attemptTimeout: 4.304477s, backoff: 50ms..200ms, queue: 64 }
duration: 55.495333s
recovery: 0s
faults:
  - { at: 12.852711s, join: { node: ctrl1, as: learner, via: ctrl2 }, by: operator }
  - { at: 24.078258s, after: leader-serving, isolate: "@leader", for: 18.088493s }
requests:
  - { at: 3.959655s, client: client9, cas: { key: 3, value: 9000001 } }
  - { at: 11.846766s, client: client1, put: { key: 2, value: 1000001 } }
  - { at: 15.782368s, client: client2, put: { key: 0, value: 2000001 } }
  - { at: 19.695858s, client: client3, cas: { key: 1, value: 3000001 } }
  - { at: 23.798574s, client: client10, cas: { key: 4, value: 10000001 } }
  - { at: 25.324418s, client: client9, cas: { key: 3, expected: 9000001, value: 9000002 } }
  - { at: 26.682082s, client: client4, put: { key: 4, value: 4000001 } }
  - { at: 27.681874s, client: client3, get: { key: 3 } }
properties: [ controller-timers-keep-running ]
