name: later-leader-speaks-for-earlier
summary: a known bug
seed: 2
system: controllers
cluster: { nodes: 4, spares: 2, config: { raft: { electionTimeout: 1s, heartbeatTimeout: 1s, voteGuard: timeout }, eviction: { after: 4s } } }
network: { latency: 50ms..200ms, clientLatency: 1ms }
disk: { latency: 0s }
workload: { clients: 1, rate: 0/s, attemptTimeout: 1m }
duration: 32s
recovery: 0s
faults:
  - { at: 0s, start: ctrl5 }
  - { at: 12s, transfer: { to: ctrl1 } }
  - { at: 15s, demote: ctrl5 }
  - { at: 17s, promote: ctrl6 }
  - { at: 20s, promote: ctrl5 }
  - { at: 20.1s, partition: [ [ ctrl1 ], [ ctrl2, ctrl3, ctrl4, ctrl5 ] ], oneWay: true, for: 10s }
  - { at: 20.6s, crash: ctrl5 }
properties: [ refused-wish-changes-nothing ]
