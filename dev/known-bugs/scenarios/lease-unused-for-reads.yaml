name: lease-unused-for-reads
summary: a known bug
seed: 96
system: controllers
cluster: { nodes: 3, config: { raft: { electionTimeout: 4.768431s, heartbeatTimeout: 1.724744s, voteGuard: timeout, leaderLeaseTimeout: 857.68ms, clockDriftBound: 5000ppm, snapshotThreshold: 23, trailingLogs: 6, warnWhenLeaderlessFor: 10.3672s, criticalWhenLeaderlessFor: 20.228143s }, controller: { join: { timeout: 11.95347s, stepTimeout: 2.276097s, bindTimeout: 5.252784s, reservationTime: 19.804145s } }, discovery: { retry: { min: 866.63ms, max: 2.47183s } } } }
network: { latency: 50ms..200ms, duplicate: 1.358% }
disk: { latency: 0s..10ms, groupCommit: true }
clocks: { drift: 5000ppm }
workload: { clients: 10, rate: 0/s, visits: 1/s, lists: 0.3/s, attemptTimeout: 4.768431s, backoff: 50ms..200ms, queue: 64 }
duration: 56.121825s
recovery: 0s
faults:
  - { at: 0s, after: elected, isolate: "@actor", for: 8.927946s, afterSend: { message: append, n: 1 } }
  - { at: 8.257955s, after: elected, isolate: "@actor", for: 7.826116s }
  - { at: 14.582321s, after: elected, isolate: "@actor", for: 8.418513s }
  - { at: 21.246246s, after: elected, isolate: "@actor", for: 6.207336s }
  - { at: 25.681781s, after: elected, isolate: "@actor", for: 10.470088s }
  - { at: 34.455589s, after: elected, isolate: "@actor", for: 10.383159s }
requests:
  - { at: 707.909ms, client: client4, put: { key: 1, value: 4000001 } }
  - { at: 22.087855s, client: client8, put: { key: 2, value: 8000001 } }
  - { at: 28.991105s, client: client1, cas: { key: 2, value: 1000001 } }
  - { at: 50.371125s, client: client5, get: { key: 4 } }
properties: [ reads-are-prompt ]
