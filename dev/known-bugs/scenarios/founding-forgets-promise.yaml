name: founding-forgets-promise
summary: a known bug
seed: 95
system: controllers
cluster: { nodes: 1, config: { discovery: { bootstrapExpect: 1 } } }
disk: { latency: 0s, groupCommit: true }
workload: { clients: 0, rate: 0/s }
duration: 1.058095s
recovery: 0s
faults: []
requests: []
properties: [ founding-agrees ]
