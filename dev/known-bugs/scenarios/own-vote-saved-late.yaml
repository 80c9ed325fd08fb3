name: own-vote-saved-late
summary: a known bug
seed: 1
cluster: { nodes: 2, config: { raft: { heartbeatTimeout: 2.036921s } } }
network: { order: fifo }
disk: { latency: 0s }
workload: { clients: 0, rate: 0/s }
duration: 2.463894s
recovery: 0s
faults: []
requests: []
properties: [ message-term ]
