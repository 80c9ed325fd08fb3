name: late-join-shares-success
summary: a known bug
seed: 12
system: controllers
cluster: { nodes: 3, spares: 1, config: { raft: { heartbeatTimeout: 2.45s, maxAppendEntries: 2 } } }
network: { latency: 50ms..200ms }
disk: { latency: 0s }
workload: { clients: 0, rate: 0/s }
duration: 6s
recovery: 0s
faults:
  - { at: 0s, start: ctrl4 }
  - { at: 200ms, after: { state: join-bind, delay: 300ms }, diskWipe: { node: "@newcomer", for: 1us } }
  - { at: 200ms, after: { state: join-bind, delay: 320ms }, init: "@peer", by: operator }
  - { at: 4.9s, after: { state: leader-serving, delay: 400ms }, join: { node: ctrl4, via: "@leader" }, by: operator }
  - { at: 4.93s, after: leader-serving, remove: "@follower", via: "@leader", by: operator }
properties: [ join-rejects-initialised ]
