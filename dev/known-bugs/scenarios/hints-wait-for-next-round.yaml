name: hints-wait-for-next-round
summary: a known bug
seed: 37
system: controllers
cluster: { nodes: 4, config: { raft: { electionTimeout: 4.815179s, heartbeatTimeout: 1.686466s, voteGuard: timeout, heartbeatInterval: 413.093ms, snapshotThreshold: 2, trailingLogs: 2, warnWhenLeaderlessFor: 11.502226s, criticalWhenLeaderlessFor: 22.498493s, leaderlessEndsAfter: 6.623192s }, controller: { heartbeat: { interval: 256.429ms }, join: { timeout: 19.347271s, stepTimeout: 1.379127s, bindTimeout: 6.453736s, reservationTime: 15.520523s } }, discovery: { retry: { min: 780.293ms, max: 2.468724s } } } }
network: { latency: 50ms..200ms, duplicate: 0.5578% }
disk: { latency: 0s..10ms, groupCommit: true }
workload: { clients: 10, rate: 0/s, visits: 1/s, lists: 0.3/s, attemptTimeout: 4.815179s, backoff: 50ms..200ms, queue: 64 }
discovery: { seeds: any, dns: 0..1, registries: 1, lies: 0%..70% }
duration: 8.899294s
recovery: 0s
faults:
  - { at: 0s, diskWipe: { node: ctrl3, for: 232.222ms } }
  - { at: 0s, start: ctrl3 }
requests:
  - { at: 786.243ms, client: client3, cas: { key: 2, value: 3000012 } }
  - { at: 941.719ms, client: client4, cas: { key: 2, expected: 4000006, value: 4000011 } }
  - { at: 1.496375s, client: client6, cas: { key: 1, expected: 6000001, value: 6000006 } }
  - { at: 1.554452s, client: client4, put: { key: 2, value: 4000012 } }
  - { at: 1.938512s, client: client9, put: { key: 3, value: 9000010 } }
  - { at: 2.082096s, client: client8, put: { key: 4, value: 8000011 } }
  - { at: 2.15211s, client: client2, cas: { key: 3, value: 2000011 } }
  - { at: 3.483495s, client: client8, put: { key: 4, value: 8000012 } }
  - { at: 3.816517s, client: client3, put: { key: 2, value: 3000013 } }
  - { at: 5.005173s, client: client5, put: { key: 4, value: 5000009 } }
  - { at: 5.899886s, client: client3, put: { key: 4, value: 3000014 } }
  - { at: 6.009881s, client: client1, cas: { key: 2, expected: 1000005, value: 1000007 } }
  - { at: 6.627914s, client: client10, put: { key: 2, value: 10000007 } }
  - { at: 6.831832s, client: client7, get: { key: 1 } }
  - { at: 8.0097s, client: client10, get: { key: 4 } }
properties: [ hints-are-followed ]
