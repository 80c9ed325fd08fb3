name: eviction-counts-learners
summary: a known bug
seed: 1
system: controllers
cluster: { nodes: 5, spares: 2, config: { eviction: { after: 17.321762s, minVoters: 4 } } }
network: { latency: 50ms..200ms }
disk: { latency: 0s..10ms, groupCommit: true }
clocks: { drift: 241ppm }
workload: { clients: 0, rate: 0/s, keys: 1, attemptTimeout: 5s, backoff: 50ms..200ms, patience: 45s }
duration: 1m17.492578s
recovery: 0s
faults:
  - { at: 35.054684s, crash: "@leader", for: 55.106467s }
  - { at: 42.715061s, demote: "@leader", by: operator }
requests: []
properties: [ eviction-keeps-quorum ]
