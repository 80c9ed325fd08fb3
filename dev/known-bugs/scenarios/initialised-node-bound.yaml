name: initialised-node-bound
summary: a known bug
seed: 1
system: controllers
cluster: { nodes: 2 }
network: { latency: 100ms }
disk: { latency: 0s, groupCommit: true }
workload: { clients: 0, rate: 0/s }
duration: 40s
recovery: 0s
faults:
  - { at: 5s, after: removal-committed, diskWipe: { node: "@follower", for: 1us } }
  - { at: 5s, after: { state: join-reserve, delay: 170ms }, diskWipe: { node: ctrl2, for: 1us } }
  - { at: 5s, after: leader-serving, remove: ctrl2, via: "@leader", by: operator }
  - { at: 5s, after: { state: join-reserve, delay: 200ms }, init: "@peer", by: operator }
properties: [ join-rejects-initialised ]
