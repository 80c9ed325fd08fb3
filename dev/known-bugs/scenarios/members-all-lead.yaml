name: members-all-lead
summary: a known bug
seed: 1
system: controllers
cluster: { nodes: 1 }
network: { order: fifo }
disk: { latency: 0s, groupCommit: true }
workload: { clients: 0, rate: 0/s }
duration: 1s
recovery: 0s
faults: []
requests: []
properties: [ listed-fields ]
