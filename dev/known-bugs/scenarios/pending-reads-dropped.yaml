name: pending-reads-dropped
summary: a known bug
seed: 15
system: controllers
cluster: { nodes: 4, preferredLeaders: 2, config: { raft: { electionTimeout: 4.304477s, heartbeatTimeout: 2.359814s, heartbeatInterval: 208.668ms, reads: read-index, warnWhenLeaderlessFor: 11.329019s, criticalWhenLeaderlessFor: 15.285606s, leaderlessEndsAfter: 4.787576s }, controller: { heartbeat: { interval: 278.694ms }, join: { timeout: 9.050327s, stepTimeout: 2.436898s, bindTimeout: 7.191569s, reservationTime: 25.792233s } }, discovery: { retry: { min: 981.35ms, max: 2.720509s } } }, perNode: { ctrl3: { raft: { snapshotThreshold: 1, trailingLogs: 2, maxInflight: 5, maxPending: 6, preferredLeader: false } } } }
network: { latency: 50ms..200ms, duplicate: 1.9294% }
disk: { latency: 0s..10ms, groupCommit: true }
workload: { clients: 10, rate: 0/s, visits: 1/s, lists: 0.3/s, attemptTimeout: 4.304477s, backoff: 50ms..200ms, queue: 64 }
duration: 34.320951s
recovery: 0s
acceptance: [ minorityDown, transfer, serve ]
faults:
  - { at: 0s, crash: ctrl3, for: 10.712336s }
  - { at: 653.326ms, slow: { node: ctrl4, latency: 0s..20s, for: 363.636ms } }
  - { at: 653.326ms, duplicate: { node: ctrl4, rate: 100%, for: 363.636ms } }
  - { at: 2.40998s, after: { state: sync-response, within: 28.348788s }, cut: { from: "@peer", to: "@actor", for: 154.886ms } }
  - { at: 2.412113s, slow: { node: ctrl2, latency: 0s..3s, for: 102.904ms } }
  - { at: 2.412113s, duplicate: { node: ctrl1, rate: 100%, for: 102.904ms } }
  - { at: 3.216471s, promote: ctrl4, by: client5 }
  - { at: 3.986148s, after: { state: elected, within: 14.506656s }, pause: { node: "@actor", for: 107.9ms } }
  - { at: 3.986148s, after: { state: leader-serving, within: 14.506654s }, transfer: { via: ctrl1 }, by: client7 }
  - { at: 9.622403s, duplicate: { node: ctrl3, rate: 100%, for: 272.468ms } }
  - { at: 9.859065s, remove: ctrl4, by: operator }
  - { at: 11.55444s, slow: { node: ctrl1, latency: 0s..3s, for: 122.319ms } }
  - { at: 11.55444s, duplicate: { node: ctrl1, rate: 100%, for: 122.319ms } }
  - { at: 11.859576s, after: { state: join-refused, delay: 25.328ms, within: 23.959497s }, slow: { node: "@peer", latency: 250ms..1s, for: 595.273ms } }
  - { at: 13.043572s, after: { state: log-compacted, within: 42.524963s }, redeliver: "@actor" }
requests:
  - { at: 4.356134s, client: client7, get: { key: 2 } }
  - { at: 5.068589s, client: client5, cas: { key: 2, value: 5000001 } }
  - { at: 5.444314s, client: client9, get: { key: 4 } }
  - { at: 7.262794s, client: client10, get: { key: 2 } }
  - { at: 9.84676s, client: client3, get: { key: 4 } }
  - { at: 11.679019s, client: client7, get: { key: 0 } }
  - { at: 11.810049s, client: client8, get: { key: 2 } }
  - { at: 12.245699s, client: client4, get: { key: 3 } }
  - { at: 18.269814s, client: client6, get: { key: 1 } }
  - { at: 18.78862s, client: client10, cas: { key: 1, value: 10000004 } }
  - { at: 19.934063s, client: client4, cas: { key: 3, expected: 4000003, value: 4000003 } }
  - { at: 25.952558s, client: client7, cas: { key: 3, value: 7000001 } }
  - { at: 28.272816s, client: client1, put: { key: 2, value: 1000003 } }
  - { at: 30.84619s, client: client2, cas: { key: 4, expected: 2000003, value: 2000003 } }
properties: [ no-request-is-dropped ]
