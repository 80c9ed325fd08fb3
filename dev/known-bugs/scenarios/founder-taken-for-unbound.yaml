name: founder-taken-for-unbound
summary: a known bug
seed: 1
system: controllers
cluster: { nodes: 3, spares: 1, config: { raft: { heartbeatTimeout: 1s } } }
disk: { latency: 0s }
workload: { clients: 0, rate: 0/s }
duration: 1m
recovery: 0s
faults:
  - { at: 5s, start: ctrl4 }
  - { at: 10s, remove: ctrl4, by: operator }
  - { at: 20s, isolate: ctrl4, for: 1.2s }
  - { at: 20s, join: { node: ctrl4, via: "@follower" }, by: operator }
  - { at: 21s, demote: ctrl1, by: operator }
  - { at: 21s, diskWipe: { node: ctrl4, for: 1us } }
  - { at: 30s, isolate: ctrl1 }
  - { at: 31s, transfer: { to: ctrl4 } }
properties: [ removed-for-a-reason ]
