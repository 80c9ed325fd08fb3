name: list-hides-replicated-status
summary: a known bug
seed: 73
system: controllers
cluster: { nodes: 1 }
network: { order: fifo }
disk: { groupCommit: true }
workload: { clients: 0, rate: 0/s, lists: 0.3/s }
duration: 12.005663s
recovery: 0s
faults: []
requests: []
properties: [ listed-fields ]
