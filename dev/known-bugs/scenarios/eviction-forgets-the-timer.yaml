name: eviction-forgets-the-timer
summary: a known bug
seed: 1
system: controllers
cluster: { nodes: 5, spares: 1, config: { eviction: { after: 23.402474s } } }
network: { latency: 50ms..200ms }
disk: { latency: 0s..10ms, groupCommit: true }
clocks: { drift: 399ppm }
workload: { clients: 0, rate: 0/s, keys: 1, attemptTimeout: 5s, backoff: 50ms..200ms, patience: 40s }
duration: 56.000001s
recovery: 0s
faults:
  - { at: 27.514875s, partition: [ [ ctrl3, ctrl2 ], [ ctrl1, ctrl4, ctrl5, ctrl6 ] ], for: 1m18.049549s }
  - { at: 28.611034s, pause: { node: "@leader", for: 1.400533s } }
  - { at: 29.00449s, cut: { from: ctrl3, to: "@leader", for: 10.359056s } }
requests: []
properties: [ evicts ]
