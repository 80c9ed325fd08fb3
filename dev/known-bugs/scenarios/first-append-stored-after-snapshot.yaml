name: first-append-stored-after-snapshot
summary: a known bug
seed: 1
system: controllers
cluster: { nodes: 5, preferredLeaders: 1, config: { raft: { electionTimeout: 4.459887s, heartbeatTimeout: 2.314429s, voteGuard: timeout, heartbeatInterval: 418.348ms, snapshotThreshold: 2, trailingLogs: 0, maxApplyBatch: 2, applyDelay: 5.513ms, warnWhenLeaderlessFor: 10.092514s, criticalWhenLeaderlessFor: 24.285379s, leaderlessEndsAfter: 2.246815s }, controller: { heartbeat: { interval: 345.463ms } }, eviction: { after: 8.282063s, minVoters: 5 } } }
network: { latency: 50ms..200ms, duplicate: 1.48% }
disk: { latency: 0s..10ms, groupCommit: true }
clocks: { drift: 171ppm }
workload: { clients: 6, rate: 0/s, keys: 3, visits: 1/s, lists: 0.3/s, attemptTimeout: 2.317465s, backoff: 50ms..200ms, queue: 64 }
duration: 4.099844s
recovery: 0s
faults:
  - { at: 0s, after: log-emptied, redeliver: "@actor" }
requests:
  - { at: 919.058ms, client: client3, get: { key: 0 } }
  - { at: 1.038059s, client: client6, put: { key: 2, value: 10000001 } }
  - { at: 1.068232s, client: client4, cas: { key: 1, value: 7000001 } }
  - { at: 1.068232s, client: client4, put: { key: 1, value: 7000002 } }
  - { at: 1.068232s, client: client4, put: { key: 2, value: 7000003 } }
  - { at: 1.068232s, client: client4, get: { key: 1 } }
  - { at: 1.068232s, client: client4, put: { key: 1, value: 7000004 } }
  - { at: 1.068232s, client: client4, put: { key: 0, value: 7000005 } }
  - { at: 1.48087s, client: client1, cas: { key: 2, value: 1000001 } }
  - { at: 1.570206s, client: client5, get: { key: 1 } }
  - { at: 1.570206s, client: client5, get: { key: 1 } }
  - { at: 1.570206s, client: client5, cas: { key: 0, value: 8000001 } }
  - { at: 1.570206s, client: client5, get: { key: 1 } }
  - { at: 1.570206s, client: client5, get: { key: 1 } }
  - { at: 1.628697s, client: client2, get: { key: 1 } }
  - { at: 3.055476s, client: client4, put: { key: 0, value: 7000006 } }
  - { at: 3.610906s, client: client3, put: { key: 0, value: 5000001 } }
properties: [ log-matching ]
