name: threshold-ignores-delay
summary: a known bug
seed: 2
system: controllers
cluster: { nodes: 2 }
network: { latency: 500ms..1.5s }
disk: { groupCommit: true }
clocks: { drift: 399ppm }
workload: { clients: 0, rate: 0/s }
duration: 2.249466s
recovery: 0s
faults: []
requests: []
properties: [ dynamic-threshold ]
