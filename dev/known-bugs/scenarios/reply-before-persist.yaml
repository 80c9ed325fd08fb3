name: reply-before-persist
summary: a known bug
seed: 1
cluster: { nodes: 2, config: { raft: { heartbeatTimeout: 977.453ms } } }
network: { order: fifo }
disk: { latency: 0s }
workload: { clients: 0, rate: 0/s }
duration: 1.202329s
recovery: 0s
faults: []
requests: []
properties: [ durable-before-send ]
