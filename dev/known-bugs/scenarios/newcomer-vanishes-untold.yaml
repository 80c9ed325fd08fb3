name: newcomer-vanishes-untold
summary: a known bug
seed: 83
system: controllers
cluster: { nodes: 2, config: { discovery: { bootstrapExpect: 2 } } }
network: { order: fifo }
disk: { groupCommit: true }
workload: { clients: 0, rate: 0/s }
duration: 1.477813s
recovery: 0s
faults: []
requests: []
properties: [ peer-events ]
