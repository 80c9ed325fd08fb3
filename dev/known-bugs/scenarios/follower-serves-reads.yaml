name: follower-serves-reads
summary: a known bug
seed: 73
system: controllers
cluster: { nodes: 2, preferredLeaders: 2, config: { raft: { electionTimeout: 4.304477s, heartbeatTimeout: 2.359814s, heartbeatInterval: 208.668ms, reads: read-index, warnWhenLeaderlessFor: 11.329019s, criticalWhenLeaderlessFor: 15.285606s, leaderlessEndsAfter: 4.787576s }, controller: { heartbeat: { interval: 278.694ms }, join: { timeout: 9.050327s, stepTimeout: 2.436898s, bindTimeout: 7.191569s, reservationTime: 25.792233s } }, discovery: { retry: { min: 981.35ms, max: 2.720509s } } }, perNode: { ctrl2: { raft: { snapshotThreshold: 1, trailingLogs: 2, maxInflight: 5, maxPending: 6, preferredLeader: false } } } }
network: { latency: 50ms..200ms, duplicate: 1.9294% }
disk: { latency: 0s..10ms, groupCommit: true }
workload: { clients: 10, rate: 0/s, visits: 1/s, lists: 0.3/s, attemptTimeout: 4.304477s, backoff: 50ms..200ms, queue: 64 }
duration: 1m10.661697s
recovery: 0s
faults:
  - { at: 7.242518s, after: elected, slow: { node: "@actor", latency: 750ms..3s, for: 33.715713s } }
  - { at: 41.123681s, after: elected, slow: { node: "@actor", latency: 750ms..3s, for: 1.056821s } }
requests:
  - { at: 14.618164s, client: client9, cas: { key: 3, value: 9000001 } }
  - { at: 22.505275s, client: client1, put: { key: 2, value: 1000001 } }
  - { at: 26.440877s, client: client2, put: { key: 0, value: 2000001 } }
  - { at: 30.354367s, client: client3, cas: { key: 1, value: 3000001 } }
  - { at: 34.457083s, client: client10, cas: { key: 4, value: 10000001 } }
  - { at: 35.982927s, client: client9, cas: { key: 3, expected: 9000001, value: 9000002 } }
  - { at: 37.340591s, client: client4, put: { key: 4, value: 4000001 } }
  - { at: 38.340383s, client: client3, get: { key: 3 } }
  - { at: 41.254102s, client: client5, get: { key: 4 } }
  - { at: 42.724725s, client: client9, put: { key: 0, value: 9000003 } }
  - { at: 45.167586s, client: client6, get: { key: 0 } }
  - { at: 45.303854s, client: client1, put: { key: 2, value: 1000002 } }
  - { at: 45.66553s, client: client3, put: { key: 4, value: 3000002 } }
  - { at: 47.114257s, client: client9, cas: { key: 3, expected: 9000002, value: 9000004 } }
  - { at: 52.153846s, client: client7, get: { key: 2 } }
  - { at: 55.789004s, client: client9, put: { key: 2, value: 9000005 } }
  - { at: 56.067341s, client: client8, put: { key: 0, value: 8000001 } }
properties: [ read-index-sound ]
