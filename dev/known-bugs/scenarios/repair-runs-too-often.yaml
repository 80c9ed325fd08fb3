name: repair-runs-too-often
summary: a known bug
seed: 73
system: controllers
cluster: { nodes: 1 }
network: { order: fifo }
disk: { latency: 0s, groupCommit: true }
workload: { clients: 0, rate: 0/s }
duration: 13.000948s
recovery: 0s
faults: []
requests: []
properties: [ no-needless-timers ]
