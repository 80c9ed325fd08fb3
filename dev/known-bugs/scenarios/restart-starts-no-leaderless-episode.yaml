name: restart-starts-no-leaderless-episode
summary: a known bug
seed: 67
system: controllers
cluster: { nodes: 3, preferredLeaders: 2, config: { raft: { electionTimeout: 4.304477s, heartbeatTimeout: 2.359814s, heartbeatInterval: 208.668ms, reads: read-index, warnWhenLeaderlessFor: 11.329019s, criticalWhenLeaderlessFor: 15.285606s, leaderlessEndsAfter: 4.787576s }, controller: { heartbeat: { interval: 278.694ms }, join: { timeout: 9.050327s, stepTimeout: 2.436898s, bindTimeout: 7.191569s, reservationTime: 25.792233s } }, discovery: { retry: { min: 981.35ms, max: 2.720509s } } }, perNode: { ctrl3: { raft: { snapshotThreshold: 1, trailingLogs: 2, maxInflight: 5, maxPending: 6, preferredLeader: false } } } }
network: { latency: 50ms..200ms, duplicate: 1.9294% }
disk: { latency: 0s..10ms, groupCommit: true }
workload: { clients: 10, rate: 0/s, visits: 1/s, lists: 0.3/s, attemptTimeout: 4.304477s, backoff: 50ms..200ms, queue: 64 }
duration: 59.683349s
recovery: 0s
faults:
  - { at: 0s, after: elected, slow: { node: "@actor", latency: 2s..8s, for: 7.779513s } }
  - { at: 6.894513s, after: elected, slow: { node: "@actor", latency: 0s..8s, for: 12.003232s } }
  - { at: 14.284439s, after: elected, slow: { node: "@actor", latency: 2s..8s, for: 12.550128s } }
  - { at: 25.833552s, after: elected, slow: { node: "@actor", latency: 0s..8s, for: 9.675366s } }
  - { at: 31.84405s, after: elected, slow: { node: "@actor", latency: 2s..8s, for: 9.742601s } }
  - { at: 40.950976s, after: elected, slow: { node: "@actor", latency: 2s..8s, for: 5.758656s } }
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
  - { at: 44.661107s, client: client9, put: { key: 2, value: 9000005 } }
  - { at: 44.939444s, client: client8, put: { key: 0, value: 8000001 } }
  - { at: 52.973814s, client: client8, get: { key: 0 } }
  - { at: 53.538274s, client: client1, get: { key: 0 } }
  - { at: 53.65925s, client: client10, put: { key: 0, value: 10000002 } }
  - { at: 54.661629s, client: client4, cas: { key: 1, value: 4000002 } }
properties: [ warns-when-leaderless ]
