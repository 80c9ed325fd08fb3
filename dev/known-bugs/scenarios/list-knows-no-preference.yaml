name: list-knows-no-preference
summary: a known bug
seed: 1
system: controllers
cluster: { nodes: 4, preferredLeaders: 2 }
network: { order: fifo }
disk: { latency: 0s, groupCommit: true }
workload: { clients: 0, rate: 0/s }
duration: 1.992ms
recovery: 0s
faults: []
requests: []
properties: [ listed-fields ]
