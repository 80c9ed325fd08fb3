name: eviction-spares-the-wiped
summary: a known bug
seed: 44
system: controllers
cluster: { nodes: 7, config: { eviction: { after: 20.768892s } } }
network: { latency: 50ms..200ms }
disk: { latency: 0s..10ms, groupCommit: true }
clocks: { drift: 81ppm }
workload: { clients: 0, rate: 0/s, keys: 1, attemptTimeout: 5s, backoff: 50ms..200ms }
duration: 24.677258s
recovery: 6.322743s
faults:
  - { at: 0s, diskWipe: { node: ctrl2, for: 55.764451s } }
requests: []
properties: [ evicts ]
