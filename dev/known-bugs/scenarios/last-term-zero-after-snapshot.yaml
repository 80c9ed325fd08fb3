name: last-term-zero-after-snapshot
summary: a known bug
seed: 1
cluster: { nodes: 2, config: { raft: { heartbeatTimeout: 977.453ms } } }
network: { order: fifo }
disk: { latency: 0s }
workload: { clients: 0, rate: 0/s }
duration: 1.277916s
recovery: 0s
faults: []
requests: []
properties: [ votes-for-up-to-date ]
