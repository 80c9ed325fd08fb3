name: quick-delays-alone
summary: a known bug
seed: 1
system: controllers
cluster: { nodes: 3 }
network: { latency: 500ms..1.5s }
disk: { latency: 0s, groupCommit: true }
workload: { clients: 0, rate: 0/s }
duration: 1.935381s
recovery: 0s
faults: []
requests: []
properties: [ dynamic-threshold ]
