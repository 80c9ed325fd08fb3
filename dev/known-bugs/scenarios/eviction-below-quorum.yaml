name: eviction-below-quorum
summary: a known bug
seed: 68
system: controllers
cluster: { nodes: 3, config: { eviction: { after: 14.619066s, minVoters: 2 } } }
network: { latency: 50ms..200ms }
disk: { latency: 0s..10ms, groupCommit: true }
clocks: { drift: 204ppm }
workload: { clients: 0, rate: 0/s, keys: 1, attemptTimeout: 5s, backoff: 50ms..200ms }
duration: 43.217864s
recovery: 0s
faults:
  - { at: 16s, demote: ctrl1, by: operator }
  - { at: 19.217864s, crash: ctrl1, for: 16s }
  - { at: 26.44861s, isolate: ctrl1, for: 4s }
requests: []
properties: [ eviction-keeps-quorum ]
