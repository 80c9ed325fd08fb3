name: view-waits-for-beat
summary: a known bug
seed: 3
system: controllers
cluster: { nodes: 5, spares: 2, config: { raft: { electionTimeout: 4.768431s, heartbeatTimeout: 1.724744s, voteGuard: timeout, leaderLeaseTimeout: 857.68ms, clockDriftBound: 5000ppm, snapshotThreshold: 23, trailingLogs: 6 }, controller: { join: { timeout: 14.021726s, stepTimeout: 1.94366s, bindTimeout: 5.317823s, reservationTime: 22.760977s } }, discovery: { retry: { min: 591.8ms, max: 2.602345s } } } }
network: { latency: 50ms..200ms, duplicate: 1.358% }
disk: { latency: 0s..10ms, groupCommit: true }
clocks: { drift: 5000ppm }
workload: { clients: 10, rate: 0/s, visits: 1/s, lists: 0.3/s, attemptTimeout: 4.768431s, backoff: 50ms..200ms, queue: 64 }
duration: 1m32.410038s
recovery: 0s
faults:
  - { at: 0s, after: { state: log-emptied, within: 15s }, redeliver: "@actor" }
  - { at: 4.549102s, start: ctrl6 }
  - { at: 5.429774s, join: { node: ctrl6, via: ctrl1 }, by: client7 }
  - { at: 8.319971s, join: { node: foreign, via: ctrl4 }, by: operator }
  - { at: 10.2182s, join: { node: ctrl5, via: ctrl1, address: tls:nowhere.lockstep:1280 }, by: operator }
  - { at: 11.700271s, demote: ctrl6, via: "@leader", by: operator }
  - { at: 12.900271s, partition: [ [ ctrl5 ], [ ctrl6 ] ], oneWay: true, for: 3.6s }
  - { at: 16.500271s, promote: ctrl6, via: "@leader", by: client8 }
  - { at: 17.700271s, after: leader-serving, partition: [ [ ctrl2, ctrl1 ], [ ctrl3, ctrl4, ctrl5, ctrl6 ] ], for: 6.199421s }
  - { at: 23.899692s, after: leader-serving, isolate: "@leader", for: 1m8.157069s }
  - { at: 1m27.557968s, start: ctrl7 }
  - { at: 1m27.557968s, after: { state: removal-committed, delay: 318.931ms, within: 4.614545s }, diskWipe: { node: ctrl6, for: 90.389ms } }
  - { at: 1m27.557968s, after: { state: join-check-state, within: 11.443635s }, crash: "@actor", for: 3.918934s }
  - { at: 1m27.557968s, after: { state: leader-serving, delay: 400ms, within: 3.814545s }, join: { node: ctrl7, via: ctrl6 }, by: operator }
requests:
  - { at: 707.909ms, client: client4, put: { key: 1, value: 4000001 } }
  - { at: 22.087855s, client: client8, put: { key: 2, value: 8000001 } }
  - { at: 28.991105s, client: client1, cas: { key: 2, value: 1000001 } }
  - { at: 50.371125s, client: client5, get: { key: 4 } }
  - { at: 1m18.654325s, client: client2, put: { key: 1, value: 2000001 } }
properties: [ no-needless-messages ]
