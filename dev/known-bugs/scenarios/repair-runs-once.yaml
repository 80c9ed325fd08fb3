name: repair-runs-once
summary: a known bug
seed: 1
system: controllers
cluster: { nodes: 3 }
network: { latency: 10ms }
workload: { clients: 0, rate: 0/s }
duration: 40s
faults: []
recovery: 0s
properties: [ work-gets-done ]
