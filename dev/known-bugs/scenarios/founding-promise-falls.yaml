name: founding-promise-falls
summary: a known bug
seed: 2
system: controllers
cluster: { nodes: 2, starts: 0s..1m30s, config: { discovery: { bootstrapExpect: 2 } } }
network: { latency: 50ms }
disk: { latency: 0s, groupCommit: true }
workload: { clients: 0, rate: 0/s }
duration: 43.155569s
recovery: 0s
faults: []
requests: []
properties: [ founding-agrees ]
