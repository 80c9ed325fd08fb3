name: leader-never-checks-preference
summary: a known bug
seed: 1
system: controllers
cluster: { nodes: 4, preferredLeaders: 2 }
network: { latency: 10ms..100ms }
disk: { latency: 0s..10ms, groupCommit: true }
workload: { clients: 0, rate: 0/s, keys: 2, attemptTimeout: 5s, backoff: 50ms..200ms }
duration: 56.000001s
recovery: 0s
faults:
  - { at: 28.611034s, pause: { node: "@leader", for: 1.400533s } }
requests: []
properties: [ preferred-leads ]
