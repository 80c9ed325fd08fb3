name: no-compare-when-elected
summary: a known bug
seed: 2
system: controllers
cluster: { nodes: 2, config: { raft: { heartbeatTimeout: 2.314013s } } }
disk: { latency: 0s, groupCommit: true }
workload: { clients: 0, rate: 0/s }
duration: 3.062248s
recovery: 0s
faults: []
requests: []
properties: [ active-sync ]
