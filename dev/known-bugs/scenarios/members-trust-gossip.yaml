name: members-trust-gossip
summary: a known bug
seed: 1
system: controllers
cluster: { nodes: 2, config: { discovery: { bootstrapExpect: 2 } } }
network: { order: fifo }
disk: { latency: 0s, groupCommit: true }
workload: { clients: 0, rate: 0/s }
duration: 1.406267s
recovery: 0s
faults: []
requests: []
properties: [ listed-fields ]
