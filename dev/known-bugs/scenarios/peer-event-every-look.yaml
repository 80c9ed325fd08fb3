name: peer-event-every-look
summary: a known bug
seed: 2
system: controllers
cluster: { nodes: 3 }
network: { order: fifo }
disk: { latency: 0s, groupCommit: true }
workload: { clients: 0, rate: 0/s }
duration: 252.725ms
recovery: 0s
faults: []
requests: []
properties: [ events-are-changes ]
