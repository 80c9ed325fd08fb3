name: snapshot-resent-per-response
summary: a known bug
seed: 85
system: controllers
cluster: { nodes: 3, preferredLeaders: 1, config: { raft: { electionTimeout: 4.459887s, heartbeatTimeout: 2.314429s, voteGuard: timeout, heartbeatInterval: 418.348ms, snapshotThreshold: 1, trailingLogs: 0, maxApplyBatch: 2, applyDelay: 5.513ms, warnWhenLeaderlessFor: 10.092514s, criticalWhenLeaderlessFor: 24.285379s, leaderlessEndsAfter: 2.246815s }, controller: { heartbeat: { interval: 345.463ms } }, eviction: { after: 8.282063s, minVoters: 5 } } }
network: { latency: 50ms..200ms, duplicate: 1.48% }
disk: { latency: 0s..10ms, groupCommit: true }
clocks: { drift: 171ppm }
workload: { clients: 10, rate: 0/s, keys: 3, visits: 1/s, lists: 0.3/s, attemptTimeout: 2.317465s, backoff: 50ms..200ms, queue: 64 }
duration: 4.535843s
recovery: 0s
faults: []
requests:
  - { at: 919.058ms, client: client5, get: { key: 0 } }
  - { at: 1.038059s, client: client10, put: { key: 2, value: 10000001 } }
  - { at: 1.068232s, client: client7, cas: { key: 1, value: 7000001 } }
  - { at: 1.068232s, client: client7, put: { key: 1, value: 7000002 } }
  - { at: 1.068232s, client: client7, put: { key: 2, value: 7000003 } }
  - { at: 1.068232s, client: client7, get: { key: 1 } }
  - { at: 1.068232s, client: client7, put: { key: 1, value: 7000004 } }
  - { at: 1.068232s, client: client7, put: { key: 0, value: 7000005 } }
  - { at: 1.126724s, client: client2, put: { key: 0, value: 2000001 } }
  - { at: 1.216059s, client: client9, put: { key: 2, value: 9000001 } }
  - { at: 1.274551s, client: client4, get: { key: 0 } }
  - { at: 1.422378s, client: client6, put: { key: 0, value: 6000001 } }
  - { at: 1.48087s, client: client1, cas: { key: 2, value: 1000001 } }
  - { at: 1.570206s, client: client8, get: { key: 1 } }
  - { at: 1.570206s, client: client8, get: { key: 1 } }
  - { at: 1.570206s, client: client8, cas: { key: 0, value: 8000001 } }
  - { at: 1.570206s, client: client8, get: { key: 1 } }
  - { at: 1.570206s, client: client8, get: { key: 1 } }
  - { at: 1.628697s, client: client3, get: { key: 1 } }
  - { at: 1.645371s, client: client4, get: { key: 2 } }
  - { at: 1.645371s, client: client4, get: { key: 0 } }
  - { at: 1.645371s, client: client4, put: { key: 2, value: 4000001 } }
  - { at: 1.880246s, client: client5, get: { key: 2 } }
  - { at: 2.103705s, client: client6, get: { key: 2 } }
  - { at: 2.174839s, client: client8, put: { key: 1, value: 8000002 } }
  - { at: 2.174839s, client: client8, put: { key: 1, value: 8000003 } }
  - { at: 2.375555s, client: client1, put: { key: 0, value: 1000002 } }
  - { at: 2.960088s, client: client3, get: { key: 0 } }
  - { at: 2.976566s, client: client10, put: { key: 2, value: 10000002 } }
  - { at: 3.055476s, client: client7, put: { key: 0, value: 7000006 } }
  - { at: 3.055476s, client: client7, get: { key: 0 } }
  - { at: 3.055476s, client: client7, cas: { key: 0, value: 7000007 } }
  - { at: 3.055476s, client: client7, get: { key: 0 } }
  - { at: 3.055476s, client: client7, cas: { key: 1, expected: 7000004, value: 7000008 } }
  - { at: 3.055476s, client: client7, cas: { key: 2, value: 7000009 } }
  - { at: 3.084395s, client: client2, cas: { key: 2, value: 2000002 } }
  - { at: 3.084395s, client: client2, cas: { key: 0, expected: 2000001, value: 2000003 } }
  - { at: 3.610906s, client: client5, put: { key: 0, value: 5000001 } }
  - { at: 3.610906s, client: client5, get: { key: 0 } }
  - { at: 3.610906s, client: client5, put: { key: 0, value: 5000002 } }
  - { at: 3.610906s, client: client5, get: { key: 2 } }
  - { at: 3.629922s, client: client6, get: { key: 2 } }
  - { at: 3.629922s, client: client6, get: { key: 1 } }
  - { at: 3.936116s, client: client8, get: { key: 2 } }
  - { at: 4.154625s, client: client7, get: { key: 2 } }
properties: [ no-needless-messages ]
