name: flapping-leader-overrules
summary: a known bug
seed: 1
system: controllers
cluster: { nodes: 3, config: { raft: { heartbeatTimeout: 2s, heartbeatInterval: 100ms } } }
network: { latency: 50ms..70ms }
disk: { latency: 0s..10ms, groupCommit: true }
workload: { clients: 0, rate: 0/s, keys: 3, attemptTimeout: 5s, backoff: 50ms..200ms }
duration: 22.063856s
recovery: 0s
faults:
  - { at: 10s, crash: "@follower", for: 1.19s }
  - { at: 20.2s, flap: { node: "@leader", up: 200ms, down: 300ms, for: 20s } }
requests: []
properties: [ converges-in-3s ]
