name: repeated-reserve-unanswered
summary: a known bug
seed: 1
system: controllers
cluster: { nodes: 4, starts: 0s..1m30s, config: { discovery: { bootstrapExpect: 3, retry: { max: 16.701237s } } } }
network: { latency: 50ms..2s, loss: 1.1248%, duplicate: 13.0219% }
disk: { latency: 0s..10ms, groupCommit: true }
workload: { clients: 0, rate: 0/s, keys: 1, attemptTimeout: 10.1s, backoff: 50ms..200ms, patience: 1m0.6s }
discovery: { seeds: any, dns: 0..1, registries: 1, lies: 20%..100%, truth: 2m..4m }
duration: 1m36.894159s
recovery: 0s
faults:
  - { at: 9.668163s, cut: { from: "@leader", to: ctrl3, for: 14.589861s } }
  - { at: 13.757437s, partition: [ [ ctrl3 ], [ ctrl1 ] ], for: 21.731182s }
  - { at: 13.757437s, partition: [ [ ctrl2 ], [ ctrl4 ] ], for: 21.731182s }
  - { at: 19.074022s, pause: { node: ctrl1, for: 34.009536s } }
  - { at: 1m2.000441s, cut: { from: ctrl3, to: ctrl2, for: 37.030867s } }
  - { at: 1m32.412072s, partition: [ [ ctrl3 ], [ ctrl2, ctrl4, ctrl1 ] ], for: 5.035815s }
requests: []
properties: [ questions-are-answered ]
