name: lease-without-vote-guard
summary: a known bug
seed: 53
cluster: { nodes: 4, config: { raft: { electionTimeout: 1.708366s, heartbeatTimeout: 2.036921s } } }
network: { latency: 1ms..50ms }
disk: { latency: 0s..10ms }
workload: { clients: 0, rate: 0/s, keys: 3, attemptTimeout: 1.708366s, backoff: 50ms..200ms }
duration: 5.188188s
recovery: 0s
faults:
  - { at: 2.954161s, cut: { from: "@leader", to: ctrl3, for: 4.675669s } }
requests: []
properties: [ vote-guard ]
