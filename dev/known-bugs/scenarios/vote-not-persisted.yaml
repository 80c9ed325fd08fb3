name: vote-not-persisted
summary: a known bug
seed: 2
cluster: { nodes: 2, config: { raft: { heartbeatTimeout: 977.453ms } } }
network: { order: fifo }
disk: { latency: 0s }
workload: { clients: 0, rate: 0/s }
duration: 1.357937s
recovery: 0s
faults: []
requests: []
properties: [ vote-sound ]
