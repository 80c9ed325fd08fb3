name: commit-waits-for-all
summary: a known bug
seed: 71
system: controllers
cluster: { nodes: 3 }
network: { order: fifo }
disk: { latency: 0s, groupCommit: true }
workload: { clients: 0, rate: 0/s }
duration: 4.013563s
recovery: 0s
faults: []
requests: []
properties: [ writes-are-prompt ]
