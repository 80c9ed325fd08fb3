name: gives-up-on-seeds
summary: a known bug
seed: 1
system: controllers
cluster: { nodes: 4, starts: 0s..1m30s }
network: { order: fifo }
disk: { groupCommit: true }
workload: { clients: 0, rate: 0/s }
duration: 46.353027s
recovery: 0s
faults: []
requests: []
properties: [ searches-in-order ]
