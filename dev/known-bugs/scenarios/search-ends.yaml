name: search-ends
summary: a known bug
seed: 5
system: controllers
cluster: { nodes: 5, starts: 0s..1m30s, config: { discovery: { bootstrapExpect: 3, retry: { max: 14.757486s } } } }
network: { latency: 50ms..200ms, loss: 4.5482% }
disk: { latency: 0s..10ms, groupCommit: true }
workload: { clients: 0, rate: 0/s, keys: 1, attemptTimeout: 5s, backoff: 50ms..200ms }
discovery: { seeds: any, dns: 0..1, registries: 1, lies: 20%..100%, truth: 2m..4m }
duration: 1m40.000001s
recovery: 0s
faults:
  - { at: 17.985596s, partition: [ [ ctrl5 ], [ ctrl3, ctrl1, ctrl4, ctrl2 ] ], oneWay: true, for: 6.828818s }
  - { at: 31.791422s, pause: { node: ctrl2, for: 38.237655s } }
  - { at: 49.004804s, partition: [ [ ctrl1, ctrl2, ctrl3, ctrl5 ], [ ctrl4 ] ], for: 31.900262s }
  - { at: 50.972575s, crash: "@follower", for: 1.174343s }
  - { at: 59.67985s, crash: ctrl5, for: 1.669903s }
  - { at: 1m8.735311s, partition: [ [ ctrl2, ctrl3 ], [ ctrl4, ctrl5, ctrl1 ] ], for: 33.056266s }
requests: []
properties: [ searches-in-order ]
