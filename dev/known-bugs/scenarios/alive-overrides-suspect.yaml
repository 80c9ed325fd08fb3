name: alive-overrides-suspect
summary: a known bug
seed: 7
system: controllers
cluster: { nodes: 2 }
network: { loss: 16.8306%, order: fifo }
disk: { latency: 0s, groupCommit: true }
workload: { clients: 0, rate: 0/s }
duration: 3s
recovery: 0s
faults: []
requests: []
properties: [ newer-rumours-win ]
