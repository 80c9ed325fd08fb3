name: founding-own-charter
summary: a known bug
seed: 4
system: controllers
cluster: { nodes: 4, starts: 0s..1m30s, config: { discovery: { bootstrapExpect: 3, retry: { max: 13.660881s } } } }
network: { latency: 50ms..200ms, loss: 1.5916% }
disk: { groupCommit: true }
workload: { clients: 0, rate: 0/s }
duration: 46.716156s
recovery: 0s
faults: []
requests: []
properties: [ founding-agrees ]
