name: services-before-seeds
summary: a known bug
seed: 1
system: controllers
cluster: { nodes: 3 }
network: { order: fifo }
disk: { groupCommit: true }
workload: { clients: 0, rate: 0/s }
discovery: { dns: 0..1 }
duration: 1.181193s
recovery: 0s
faults: []
requests: []
properties: [ searches-in-order ]
