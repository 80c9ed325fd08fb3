name: gossip-counts-members
summary: a known bug
seed: 3
system: controllers
cluster: { nodes: 3, config: { discovery: { bootstrapExpect: 3 } } }
network: { order: fifo }
disk: { groupCommit: true }
workload: { clients: 0, rate: 0/s }
duration: 1.45689s
recovery: 0s
faults: []
requests: []
properties: [ founding-agrees ]
