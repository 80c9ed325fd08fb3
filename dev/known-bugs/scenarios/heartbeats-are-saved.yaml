name: heartbeats-are-saved
summary: a known bug
seed: 1
system: controllers
cluster: { nodes: 2 }
network: { order: fifo }
disk: { latency: 0s, groupCommit: true }
workload: { clients: 0, rate: 0/s }
duration: 4.000001s
recovery: 0s
faults: []
requests: []
properties: [ no-needless-saves ]
