name: timer-not-reset-on-vote
summary: a known bug
seed: 1
cluster: { nodes: 4, config: { raft: { heartbeatTimeout: 977.453ms, maxApplyBatch: 1 } } }
network: { latency: 2.631ms..35.372ms }
disk: { latency: 0s..10ms }
clocks: { drift: 50ppm }
workload: { clients: 0, rate: 0/s }
duration: 1.455733s
recovery: 0s
faults: []
requests: []
properties: [ waits-after-vote ]
