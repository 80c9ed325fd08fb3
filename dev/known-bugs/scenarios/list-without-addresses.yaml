name: list-without-addresses
summary: a known bug
seed: 2
system: controllers
cluster: { nodes: 2, config: { discovery: { bootstrapExpect: 2 } } }
network: { order: fifo }
disk: { groupCommit: true }
workload: { clients: 0, rate: 0/s }
duration: 8.565ms
recovery: 0s
faults: []
requests: []
properties: [ listed-fields ]
