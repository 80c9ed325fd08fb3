name: event-forgets-commit
summary: a known bug
seed: 1
system: controllers
cluster: { nodes: 4, config: { discovery: { bootstrapExpect: 3, retry: { max: 13.350619s } } } }
disk: { groupCommit: true }
workload: { clients: 0, rate: 0/s }
duration: 59.589766s
recovery: 0s
faults: []
requests: []
properties: [ membership-events ]
