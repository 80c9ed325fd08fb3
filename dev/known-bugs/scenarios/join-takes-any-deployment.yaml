name: join-takes-any-deployment
summary: a known bug
seed: 44
system: controllers
cluster: { nodes: 1, preferredLeaders: 1, starts: 0s..4s, config: { raft: { electionTimeout: 4.929923s, heartbeatTimeout: 1.310665s, heartbeatInterval: 253.164ms, maxAppendEntries: 2, snapshotThreshold: 1, trailingLogs: 0, maxInflight: 2, maxPending: 2, warnWhenLeaderlessFor: 10.951498s, criticalWhenLeaderlessFor: 13.50752s, leaderlessEndsAfter: 7.964787s }, controller: { heartbeat: { interval: 326.026ms }, join: { timeout: 14.896439s, stepTimeout: 1.206196s, bindTimeout: 5.458608s, reservationTime: 17.028881s } }, discovery: { bootstrapExpect: 1, retry: { min: 557.229ms, max: 2.354258s } } } }
network: { latency: 50ms..200ms, duplicate: 0.5729% }
disk: { latency: 0s..10ms, groupCommit: true }
workload: { clients: 10, rate: 0/s, visits: 1/s, lists: 0.3/s, attemptTimeout: 4.929923s, backoff: 50ms..200ms, queue: 64 }
discovery: { truth: 0s..8s }
duration: 46.134695s
recovery: 0s
faults:
  - { at: 6.783488s, slow: { node: "@follower", latency: 0s..3s, for: 1.25s } }
  - { at: 19.637122s, join: { node: other-deployment }, by: client7 }
  - { at: 31.751793s, isolate: "@leader", for: 1.901726s, onSave: 1 }
requests:
  - { at: 761.086ms, client: client1, cas: { key: 0, value: 1000002 } }
  - { at: 7.602367s, client: client10, get: { key: 4 } }
  - { at: 8.94303s, client: client4, get: { key: 4 } }
  - { at: 11.09501s, client: client3, put: { key: 3, value: 3000002 } }
  - { at: 12.102626s, client: client8, get: { key: 2 } }
  - { at: 18.123936s, client: client6, cas: { key: 4, value: 6000003 } }
properties: [ join-rejects-misfits ]
