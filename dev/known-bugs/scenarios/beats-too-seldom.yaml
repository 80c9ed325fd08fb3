name: beats-too-seldom
summary: a known bug
seed: 2
system: controllers
cluster: { nodes: 5 }
network: { latency: 50ms..200ms, loss: 5% }
disk: { latency: 0s..10ms, groupCommit: true }
workload: { clients: 0, rate: 0/s, keys: 2, attemptTimeout: 5s, backoff: 50ms..200ms, patience: 35s }
duration: 3m47.740501s
recovery: 0s
faults:
  - { at: 0s, partition: [ [ ctrl3 ], [ ctrl4, ctrl2 ] ], for: 13.58358s }
  - { at: 0s, partition: [ [ ctrl1 ], [ ctrl2, ctrl5 ] ], for: 13.58358s }
  - { at: 0s, partition: [ [ ctrl4 ], [ ctrl5 ] ], for: 13.58358s }
  - { at: 4.132738s, crash: "@follower", for: 533.652ms }
  - { at: 7.073552s, isolate: "@leader", for: 5.152528s }
  - { at: 7.203849s, crash: "@follower", for: 155.864ms }
  - { at: 11.286467s, crash: "@follower", for: 434.437ms }
  - { at: 11.919733s, pause: { node: "@leader", for: 14.947516s } }
requests: []
properties: [ lists-are-right ]
