name: eviction-without-lease
summary: a known bug
seed: 4
system: controllers
cluster: { nodes: 3, config: { eviction: { after: 29.446976s, minVoters: 2 } } }
network: { latency: 50ms..200ms }
disk: { latency: 0s..10ms, groupCommit: true }
clocks: { drift: 319ppm }
workload: { clients: 0, rate: 0/s, keys: 1, attemptTimeout: 5s, backoff: 50ms..200ms, patience: 35s }
duration: 26.681629s
recovery: 0s
faults:
  - { at: 9.923112s, crash: "@leader", for: 1m16.664522s }
  - { at: 24.21019s, cut: { from: ctrl1, to: ctrl2, for: 3.40565s } }
requests: []
properties: [ eviction-keeps-quorum ]
