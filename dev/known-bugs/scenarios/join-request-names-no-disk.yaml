name: join-request-names-no-disk
summary: a known bug
seed: 8
system: controllers
cluster: { nodes: 5, config: { raft: { electionTimeout: 1s, heartbeatTimeout: 1s }, eviction: { after: 10s } } }
network: { order: fifo }
workload: { clients: 0, rate: 0/s }
duration: 30s
recovery: 0s
faults:
  - { at: 5s, diskWipe: { node: ctrl4, for: 1s } }
  - { at: 7s, isolate: ctrl4, for: 10s }
  - { at: 7.5s, crash: "@leader", for: 1s }
properties: [ evicts ]
