name: laggard-says-removed
summary: a known bug
seed: 49
system: controllers
cluster: { nodes: 3, spares: 1, config: { raft: { electionTimeout: 1.354183s, heartbeatTimeout: 1.518461s, snapshotThreshold: 79, trailingLogs: 0 }, controller: { join: { timeout: 21.753092s, stepTimeout: 3.021837s, bindTimeout: 8.511223s, reservationTime: 18.327099s } } } }
network: { latency: 10ms..100ms }
disk: { latency: 0s..10ms, groupCommit: true }
workload: { clients: 1, rate: 0/s, keys: 1, attemptTimeout: 1.354183s, backoff: 50ms..200ms }
duration: 28.065182s
recovery: 0s
faults:
  - { at: 15.042491s, crash: "@leader", for: 34.133136s, afterSend: { message: join-bind, n: 1 } }
  - { at: 15.9773s, join: { node: ctrl2, via: "@leader" }, by: client1 }
  - { at: 17.098602s, demote: ctrl3, by: client1 }
  - { at: 21.691513s, start: ctrl4 }
  - { at: 22.81817s, join: { node: ctrl4, via: ctrl4 }, by: operator }
  - { at: 23.291512s, partition: [ [ ctrl2 ], [ ctrl3, ctrl4, ctrl1 ] ], for: 25.295579s }
requests:
  - { at: 15.981594s, client: client1, cas: { key: 3, expected: 1000012, value: 1000015 } }
  - { at: 17.872858s, client: client1, get: { key: 1 } }
  - { at: 18.511285s, client: client1, cas: { key: 3, expected: 1000015, value: 1000016 } }
  - { at: 20.015604s, client: client1, get: { key: 0 } }
  - { at: 21.208167s, client: client1, put: { key: 1, value: 1000017 } }
  - { at: 22.649141s, client: client1, get: { key: 1 } }
  - { at: 23.405994s, client: client1, put: { key: 2, value: 1000018 } }
  - { at: 24.679007s, client: client1, cas: { key: 1, expected: 1000019, value: 1000019 } }
  - { at: 24.902038s, client: client1, get: { key: 3 } }
  - { at: 25.912296s, client: client1, put: { key: 2, value: 1000020 } }
  - { at: 26.066611s, client: client1, get: { key: 4 } }
  - { at: 27.025819s, client: client1, put: { key: 1, value: 1000021 } }
  - { at: 27.344774s, client: client1, cas: { key: 0, expected: 1000008, value: 1000022 } }
properties: [ join-atomic ]
