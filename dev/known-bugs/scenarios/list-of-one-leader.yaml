name: list-of-one-leader
summary: a known bug
seed: 83
system: controllers
cluster: { nodes: 2 }
network: { order: fifo }
disk: { latency: 0s, groupCommit: true }
workload: { clients: 0, rate: 0/s }
duration: 3.47384s
recovery: 0s
faults: []
requests: []
properties: [ listed-fields ]
