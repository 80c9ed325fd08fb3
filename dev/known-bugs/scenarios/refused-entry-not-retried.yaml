name: refused-entry-not-retried
summary: a known bug
seed: 2
system: controllers
cluster: { nodes: 3, spares: 1, preferredLeaders: 2, config: { raft: { electionTimeout: 4.304477s, heartbeatTimeout: 2.359814s, heartbeatInterval: 208.668ms, reads: read-index, warnWhenLeaderlessFor: 11.329019s, criticalWhenLeaderlessFor: 15.285606s, leaderlessEndsAfter: 4.787576s }, controller: { heartbeat: { interval: 278.694ms }, join: { timeout: 9.050327s, stepTimeout: 2.436898s, bindTimeout: 7.191569s, reservationTime: 25.792233s } }, discovery: { retry: { min: 981.35ms, max: 2.720509s } } }, perNode: { ctrl3: { raft: { snapshotThreshold: 1, trailingLogs: 2, maxInflight: 5, maxPending: 6, preferredLeader: false } } } }
network: { latency: 50ms..200ms, duplicate: 1.9294% }
disk: { latency: 0s..10ms, groupCommit: true }
workload: { clients: 10, rate: 0/s, visits: 1/s, lists: 0.3/s, attemptTimeout: 4.304477s, backoff: 50ms..200ms, queue: 64 }
duration: 1m54s
recovery: 0s
faults:
  - { at: 0s, after: { state: log-emptied, within: 15s }, redeliver: "@actor" }
  - { at: 5.519628s, join: { node: ctrl4, via: ctrl3, address: tls:nowhere.lockstep:1280 }, by: operator }
  - { at: 6.231552s, start: ctrl4 }
  - { at: 9.442611s, join: { node: ctrl4, via: ctrl3 }, by: operator }
  - { at: 12.097251s, join: { node: foreign, via: ctrl2 }, by: client1 }
  - { at: 13.817929s, join: { node: ctrl2, as: learner, via: ctrl3 }, by: operator }
  - { at: 15.244622s, after: leader-serving, partition: [ [ ctrl2 ], [ ctrl3, ctrl4, ctrl1 ] ], for: 8.364248s }
  - { at: 23.60887s, after: leader-serving, isolate: "@leader", for: 18.088493s }
  - { at: 39.506371s, after: { state: removal-committed, within: 31.968666s }, isolate: ctrl3, for: 8.163431s }
  - { at: 39.892501s, after: { state: transfer-begun, within: 10.312383s }, crash: "@peer", for: 784us }
  - { at: 39.892501s, after: { state: leader-serving, within: 10.312383s }, transfer: { to: ctrl1, via: ctrl1 }, by: client8 }
  - { at: 40.483336s, after: { state: removal-committed, delay: 294.692ms, within: 3.912799s }, diskWipe: { node: ctrl4, for: 140.605ms } }
  - { at: 40.483336s, after: { state: leader-serving, delay: 400ms, within: 3.112799s }, join: { node: ctrl4, via: ctrl4 }, by: operator }
  - { at: 40.483336s, after: { state: leader-serving, within: 3.112799s }, remove: ctrl4, via: "@leader", by: operator }
  - { at: 40.483336s, after: { state: removal-committed, delay: 731.389ms, within: 3.912799s }, join: { node: "@peer", via: ctrl3, address: tls:nowhere.lockstep:1280 }, by: operator }
  - { at: 40.483336s, after: { state: join-reserve, within: 9.338397s }, join: { node: "@peer", as: learner, via: ctrl1 }, by: operator }
requests:
  - { at: 3.490267s, client: client9, cas: { key: 3, value: 9000001 } }
  - { at: 11.377378s, client: client1, put: { key: 2, value: 1000001 } }
  - { at: 15.31298s, client: client2, put: { key: 0, value: 2000001 } }
  - { at: 19.22647s, client: client3, cas: { key: 1, value: 3000001 } }
  - { at: 23.329186s, client: client10, cas: { key: 4, value: 10000001 } }
  - { at: 24.85503s, client: client9, cas: { key: 3, expected: 9000001, value: 9000002 } }
  - { at: 26.212694s, client: client4, put: { key: 4, value: 4000001 } }
  - { at: 27.212486s, client: client3, get: { key: 3 } }
  - { at: 30.126205s, client: client5, get: { key: 4 } }
  - { at: 31.596828s, client: client9, put: { key: 0, value: 9000003 } }
  - { at: 34.039689s, client: client6, get: { key: 0 } }
  - { at: 34.175957s, client: client1, put: { key: 2, value: 1000002 } }
  - { at: 34.537633s, client: client3, put: { key: 4, value: 3000002 } }
  - { at: 35.98636s, client: client9, cas: { key: 3, expected: 9000002, value: 9000004 } }
  - { at: 41.025949s, client: client7, get: { key: 2 } }
properties: [ proposed-joins-are-known ]
