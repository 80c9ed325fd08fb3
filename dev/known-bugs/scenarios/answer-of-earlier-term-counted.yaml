name: answer-of-earlier-term-counted
summary: a known bug
seed: 49
cluster: { nodes: 7, spares: 1, config: { raft: { electionTimeout: 60ms, heartbeatTimeout: 40ms, heartbeatInterval: 20ms, clockDriftBound: 50000ppm, reads: read-index, maxAppendEntries: 4, trailingLogs: 0, maxInflight: 3, maxPending: 3, maxApplyBatch: 3 } } }
network: { latency: 1.234ms..14.453ms, duplicate: 3.4016% }
disk: { latency: 0s..10ms }
clocks: { drift: 50000ppm }
workload: { clients: 2, rate: 0/s, keys: 1, attemptTimeout: 259.904ms, backoff: 50ms..200ms, patience: 15.396311s }
duration: 2.677101s
recovery: 0s
faults:
  - { at: 806.962ms, crash: ctrl7, for: 37.187ms }
  - { at: 1.496777s, join: { node: ctrl3 }, by: operator }
  - { at: 2.075434s, lossy: { node: ctrl2, loss: 64.3523%, for: 766.46ms } }
  - { at: 2.088457s, pause: { node: ctrl1, for: 586.384ms } }
  - { at: 2.467147s, transfer: { to: ctrl2 }, by: client2 }
  - { at: 2.476107s, clog: { link: { from: ctrl4, to: ctrl2 }, for: 80.654ms } }
requests:
  - { at: 955.102ms, client: client2, put: { key: 0, value: 2000026 } }
  - { at: 1.221696s, client: client1, put: { key: 0, value: 1000028 } }
  - { at: 1.534793s, client: client2, put: { key: 0, value: 2000027 } }
  - { at: 1.856954s, client: client2, put: { key: 0, value: 2000028 } }
  - { at: 1.986393s, client: client1, put: { key: 0, value: 1000029 } }
properties: [ follows-later-terms ]
