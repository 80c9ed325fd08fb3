name: candidate-stays-beside-leader
summary: a known bug
seed: 1
cluster: { nodes: 3, config: { raft: { heartbeatTimeout: 40ms } } }
network: { order: fifo }
disk: { latency: 0s }
workload: { clients: 0, rate: 0/s }
duration: 1s
recovery: 0s
faults: []
requests: []
properties: [ follows-later-terms ]
