name: dead-never-probed
summary: a known bug
seed: 2
system: controllers
cluster: { nodes: 4, starts: 0s..1m30s, config: { discovery: { bootstrapExpect: 3, retry: { max: 16.645094s } } } }
network: { latency: 50ms..200ms, loss: 3.6494% }
disk: { latency: 0s..10ms, groupCommit: true }
workload: { clients: 0, rate: 0/s, keys: 1, attemptTimeout: 5s, backoff: 50ms..200ms }
discovery: { seeds: any, dns: 0..1, registries: 1, lies: 20%..100%, truth: 2m..4m }
duration: 4m
recovery: 1m10.000001s
faults:
  - { at: 37.504054s, crash: "@follower", for: 27.451755s }
  - { at: 41.444187s, partition: [ [ ctrl2 ], [ ctrl1, ctrl3, ctrl4 ] ], for: 15.089069s }
  - { at: 54.774548s, cut: { from: ctrl4, to: ctrl1, for: 5.360126s } }
  - { at: 1m19.187886s, partition: [ [ ctrl2 ], [ ctrl3, ctrl1, ctrl4 ] ], for: 24.408288s }
  - { at: 1m22.50124s, crash: ctrl2, for: 16.976005s }
  - { at: 1m47.977575s, partition: [ [ ctrl4 ], [ ctrl2, ctrl3, ctrl1 ] ], for: 9.336696s }
  - { at: 1m58.967946s, cut: { from: ctrl2, to: ctrl4, for: 25.402591s } }
  - { at: 2m10.845277s, crash: ctrl1, for: 3.433074s }
  - { at: 2m36.036334s, partition: [ [ ctrl2 ], [ ctrl4, ctrl1 ] ], for: 9.464416s }
  - { at: 2m59.487387s, isolate: "@follower", for: 38.367701s }
  - { at: 3m40.59087s, isolate: ctrl4, for: 4.918223s }
  - { at: 3m49.188036s, partition: [ [ ctrl4, ctrl1 ], [ ctrl3, ctrl2 ] ], for: 10.657654s }
  - { at: 3m53.798562s, crash: ctrl4, for: 39.046108s, afterSave: 1 }
requests: []
properties: [ gossip-spreads ]
