name: dead-never-probed
summary: a known bug
seed: 1
system: controllers
cluster: { nodes: 3, config: { raft: { electionTimeout: 60ms, heartbeatTimeout: 60ms, heartbeatInterval: 30ms, maxAppendEntries: 8, snapshotThreshold: 93, warnWhenLeaderlessFor: 17.837896s } } }
network: { latency: 421us..30.934ms, clientLatency: 100us..7.733ms, loss: 16.8306%, order: fifo }
disk: { latency: 7.871ms, groupCommit: true }
workload: { clients: 3, rate: 0/s, keys: 3, attemptTimeout: 254.67ms, backoff: 50ms..200ms, patience: 6.468689s }
duration: 8.603125s
recovery: 0s
faults:
  - { at: 1.510092s, crash: ctrl1, for: 19.037ms, afterSend: { message: append, n: 17 } }
  - { at: 1.510092s, crash: ctrl2, for: 520.019ms, afterSend: { message: append, n: 1 } }
  - { at: 1.510092s, isolate: ctrl3, for: 451.639ms, afterSend: { message: append, n: 1 } }
  - { at: 4.202001s, partition: [ [ ctrl2 ], [ ctrl1 ] ], for: 873.202ms }
  - { at: 4.383445s, isolate: ctrl1, for: 660.422ms, afterSend: { message: append, n: 8 } }
  - { at: 4.383445s, crash: ctrl3, for: 774.394ms, afterSend: { message: append, n: 22 } }
  - { at: 4.855075s, flap: { link: { from: ctrl3, to: ctrl2 }, up: 28.55ms, down: 75.262ms, for: 1.029059s } }
requests:
  - { at: 2.26969s, client: client1, get: { key: 5 } }
  - { at: 2.841845s, client: client3, cas: { key: 5, expected: 3000001, value: 3000003 } }
  - { at: 3.386301s, client: client2, put: { key: 1, value: 2000006 } }
  - { at: 4.617159s, client: client1, put: { key: 1, value: 1000004 } }
properties: [ the-dead-are-probed ]
