name: preferred-lacks-one-batch
summary: a known bug
seed: 10
system: controllers
cluster: { nodes: 3, preferredLeaders: 1, config: { raft: { maxAppendEntries: 1 } } }
network: { latency: 50ms..200ms }
disk: { latency: 0s }
workload: { clients: 8, rate: 40/s }
duration: 50s
recovery: 0s
faults:
  - { at: 20s, transfer: { to: ctrl1 } }
properties: [ preferred-leads ]
