name: learners-promoted-unasked
summary: a known bug
seed: 47
system: controllers
cluster: { nodes: 3, config: { raft: { electionTimeout: 1.354183s, heartbeatTimeout: 1.518461s, snapshotThreshold: 4, trailingLogs: 0 }, controller: { join: { timeout: 21.753092s, stepTimeout: 3.021837s, bindTimeout: 8.511223s, reservationTime: 18.327099s } } } }
network: { latency: 10ms..100ms }
disk: { latency: 0s..10ms, groupCommit: true }
workload: { clients: 1, rate: 0/s, keys: 1, attemptTimeout: 1.354183s, backoff: 50ms..200ms }
duration: 31.709968s
recovery: 0s
faults:
  - { at: 3.004906s, demote: "@leader", by: operator }
  - { at: 3.263689s, crash: "@follower", for: 22.700991s, afterSend: { message: join-bind, n: 1 } }
  - { at: 8.901834s, crash: "@leader", for: 3.085529s }
requests:
  - { at: 777.582ms, client: client1, get: { key: 2 } }
  - { at: 1.674947s, client: client1, get: { key: 2 } }
  - { at: 3.202273s, client: client1, put: { key: 1, value: 1000004 } }
  - { at: 4.43869s, client: client1, get: { key: 2 } }
  - { at: 5.510576s, client: client1, cas: { key: 2, value: 1000005 } }
  - { at: 7.277694s, client: client1, cas: { key: 4, value: 1000006 } }
  - { at: 7.458929s, client: client1, get: { key: 0 } }
  - { at: 8.502642s, client: client1, get: { key: 4 } }
  - { at: 10.310885s, client: client1, get: { key: 0 } }
  - { at: 11.494846s, client: client1, get: { key: 2 } }
properties: [ suffrage-is-asked-for ]
