name: ask-of-any-cluster-served
summary: a known bug
seed: 2
system: controllers
cluster: { nodes: 3, spares: 1 }
network: { latency: 10ms }
disk: { latency: 0s..10ms, groupCommit: true }
workload: { clients: 0, rate: 0/s, keys: 1, attemptTimeout: 5s, backoff: 50ms..200ms }
duration: 25.110001s
recovery: 0s
faults:
  - { at: 20s, diskWipe: { node: "@leader", for: 10ms } }
  - { at: 20.011s, init: ctrl1, by: operator }
  - { at: 20.011s, init: ctrl2, by: operator }
  - { at: 20.011s, init: ctrl3, by: operator }
  - { at: 20.1s, join: { node: ctrl4, via: "@follower" }, by: operator }
requests: []
properties: [ asks-are-redirected ]
