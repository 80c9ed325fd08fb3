name: suspicion-dated-from-before
summary: a known bug
seed: 5
system: controllers
cluster: { nodes: 5, spares: 2, config: { raft: { electionTimeout: 60ms, heartbeatTimeout: 60ms, heartbeatInterval: 30ms, maxAppendEntries: 8, snapshotThreshold: 93, warnWhenLeaderlessFor: 17.837896s } } }
network: { latency: 421us..30.934ms, clientLatency: 100us..7.733ms, loss: 16.8306%, order: fifo }
disk: { latency: 7.871ms, groupCommit: true }
workload: { clients: 0, rate: 0/s, keys: 3, attemptTimeout: 254.67ms, backoff: 50ms..200ms, patience: 6.468689s }
duration: 3.769689s
recovery: 0s
faults:
  - { at: 866.467ms, drift: { node: "@leader", ppm: 500ppm } }
  - { at: 1.510092s, pause: { node: ctrl4, for: 1.067284s } }
  - { at: 1.708631s, partition: [ [ ctrl7, ctrl3, ctrl1 ], [ ctrl4, ctrl2, ctrl6, ctrl5 ] ], for: 50.873ms }
  - { at: 1.718496s, clog: { link: { from: ctrl2, to: ctrl1 }, for: 157.843ms } }
requests: []
properties: [ suspects-get-time ]
