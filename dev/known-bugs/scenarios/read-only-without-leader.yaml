name: read-only-without-leader
summary: a known bug
seed: 2
system: controllers
cluster: { nodes: 1 }
network: { order: fifo }
disk: { latency: 0s, groupCommit: true }
workload: { clients: 0, rate: 0/s }
duration: 1s
recovery: 0s
faults: []
requests: []
properties: [ mode-events ]
