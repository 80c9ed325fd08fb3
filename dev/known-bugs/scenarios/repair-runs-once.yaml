name: repair-runs-once
summary: a known bug
seed: 5
system: controllers
cluster: { nodes: 5, spares: 2, config: { raft: { electionTimeout: 60ms, heartbeatTimeout: 60ms, heartbeatInterval: 30ms, maxAppendEntries: 8, snapshotThreshold: 93, warnWhenLeaderlessFor: 17.837896s } } }
network: { latency: 421us..30.934ms, clientLatency: 100us..7.733ms, loss: 16.8306%, order: fifo }
disk: { latency: 7.871ms, groupCommit: true }
workload: { clients: 3, rate: 0/s, keys: 3, attemptTimeout: 254.67ms, backoff: 50ms..200ms, patience: 6.468689s }
duration: 4.997936s
recovery: 0s
faults:
  - { at: 866.467ms, drift: { node: "@leader", ppm: 500ppm } }
  - { at: 1.510092s, pause: { node: ctrl4, for: 1.067284s } }
  - { at: 1.708631s, partition: [ [ ctrl7, ctrl3, ctrl1 ], [ ctrl4, ctrl2, ctrl6, ctrl5 ] ], for: 50.873ms }
  - { at: 1.718496s, clog: { link: { from: ctrl2, to: ctrl1 }, for: 157.843ms } }
  - { at: 4.204817s, isolate: ctrl3, for: 27.798ms, afterSend: { message: append, n: 23 } }
  - { at: 4.334131s, transfer: { to: ctrl4 }, by: client2 }
  - { at: 4.51732s, remove: ctrl3, by: operator }
requests:
  - { at: 5.695ms, client: client3, put: { key: 5, value: 3000001 } }
  - { at: 539.549ms, client: client2, cas: { key: 4, value: 2000001 } }
  - { at: 984.659ms, client: client2, put: { key: 1, value: 2000002 } }
  - { at: 984.659ms, client: client2, get: { key: 1 } }
  - { at: 984.659ms, client: client2, get: { key: 0 } }
  - { at: 984.659ms, client: client2, put: { key: 3, value: 2000003 } }
  - { at: 1.012589s, client: client3, get: { key: 4 } }
  - { at: 2.090479s, client: client1, cas: { key: 1, value: 1000001 } }
  - { at: 2.090479s, client: client1, put: { key: 2, value: 1000002 } }
  - { at: 2.855843s, client: client1, put: { key: 4, value: 1000003 } }
  - { at: 3.526453s, client: client3, put: { key: 4, value: 3000002 } }
  - { at: 3.780671s, client: client2, get: { key: 0 } }
  - { at: 3.780671s, client: client2, cas: { key: 5, value: 2000004 } }
  - { at: 3.780671s, client: client2, cas: { key: 1, value: 2000005 } }
  - { at: 3.780671s, client: client2, get: { key: 4 } }
  - { at: 3.780671s, client: client2, get: { key: 1 } }
  - { at: 4.964415s, client: client1, get: { key: 5 } }
properties: [ controller-timers-keep-running ]
