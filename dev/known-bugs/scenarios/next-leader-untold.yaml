name: next-leader-untold
summary: a known bug
seed: 74
system: controllers
cluster: { nodes: 1 }
network: { order: fifo }
disk: { groupCommit: true }
workload: { clients: 0, rate: 0/s }
duration: 4s
recovery: 0s
faults: []
requests: []
properties: [ leader-events ]
