name: warns-under-brief-leader
summary: a known bug
seed: 55
system: controllers
cluster: { nodes: 1, config: { raft: { heartbeatTimeout: 2.314013s, warnWhenLeaderlessFor: 10s } } }
disk: { groupCommit: true }
clocks: { drift: 399ppm }
workload: { clients: 0, rate: 0/s }
duration: 10.000313s
recovery: 0s
faults: []
requests: []
properties: [ never-warns-under-a-leader ]
