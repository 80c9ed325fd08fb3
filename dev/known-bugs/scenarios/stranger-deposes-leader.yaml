name: stranger-deposes-leader
summary: a known bug
seed: 1
cluster: { nodes: 3, config: { raft: { electionTimeout: 306.255ms, heartbeatTimeout: 355.538ms } } }
network: { latency: 1ms..20ms }
disk: { latency: 0s..5ms }
workload: { clients: 0, rate: 0/s, keys: 2, attemptTimeout: 306.255ms, backoff: 50ms..200ms }
duration: 8.312487s
recovery: 0s
faults:
  - { at: 687.872ms, partition: [ [ ctrl3 ], [ ctrl2, ctrl1 ] ], for: 3.554377s }
  - { at: 2.922072s, diskWipe: { node: ctrl1, for: 2.610343s } }
  - { at: 3.878025s, isolate: ctrl3, for: 2.609977s }
  - { at: 4.19655s, partition: [ [ ctrl2 ], [ ctrl1, ctrl3 ] ], for: 2.299911s }
  - { at: 4.381075s, remove: ctrl1, by: operator }
  - { at: 5.524039s, partition: [ [ ctrl2 ], [ ctrl3, ctrl1 ] ], for: 2.606212s }
  - { at: 6.252502s, diskWipe: { node: ctrl1, for: 313.96ms } }
  - { at: 6.572428s, remove: ctrl1, by: operator }
  - { at: 6.67382s, join: { node: ctrl1 }, by: operator }
  - { at: 6.992638s, isolate: "@leader", for: 1.952173s }
  - { at: 7.183432s, isolate: "@leader", for: 191.589ms }
  - { at: 7.548219s, join: { node: ctrl1 }, by: operator }
requests: []
properties: [ heeds-only-members ]
