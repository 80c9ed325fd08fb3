name: gossip-never-refutes
summary: a known bug
seed: 1
system: controllers
cluster: { nodes: 4, starts: 0s..1m30s, config: { discovery: { bootstrapExpect: 3, retry: { max: 16.701237s } } } }
network: { latency: 50ms..200ms, loss: 1.1248% }
disk: { latency: 0s..10ms, groupCommit: true }
workload: { clients: 0, rate: 0/s, keys: 1, attemptTimeout: 5s, backoff: 50ms..200ms }
discovery: { seeds: any, dns: 0..1, registries: 1, lies: 20%..100%, truth: 2m..4m }
duration: 4m
recovery: 1m10.000001s
faults:
  - { at: 9.668163s, cut: { from: "@leader", to: ctrl3, for: 14.589861s } }
  - { at: 13.757437s, partition: [ [ ctrl3 ], [ ctrl1 ] ], for: 21.731182s }
  - { at: 13.757437s, partition: [ [ ctrl2 ], [ ctrl4 ] ], for: 21.731182s }
  - { at: 19.074022s, pause: { node: ctrl1, for: 34.009536s } }
  - { at: 1m2.000441s, cut: { from: ctrl3, to: ctrl2, for: 37.030867s } }
  - { at: 1m32.412072s, partition: [ [ ctrl3 ], [ ctrl2, ctrl4, ctrl1 ] ], for: 5.035815s }
  - { at: 1m45.397627s, crash: ctrl2, for: 10.565965s, afterSend: { n: 1 } }
  - { at: 2m23.147968s, crash: ctrl1, for: 10.991603s, onSave: 1 }
  - { at: 2m35.12097s, isolate: ctrl4, for: 26.485037s }
  - { at: 2m52.954591s, crash: ctrl2, for: 3.586499s }
  - { at: 2m54.866442s, partition: [ [ ctrl3 ], [ ctrl1, ctrl4, ctrl2 ] ], for: 5.253638s }
  - { at: 3m19.512833s, partition: [ [ ctrl1, ctrl2, ctrl3 ], [ ctrl4 ] ], for: 7.437511s }
  - { at: 3m46.955211s, cut: { from: ctrl4, to: ctrl2, for: 21.680173s } }
  - { at: 3m48.149966s, crash: "@follower", for: 6.639919s, afterSend: { message: append, n: 2 } }
requests: []
properties: [ gossip-spreads ]
