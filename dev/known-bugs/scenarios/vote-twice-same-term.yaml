name: vote-twice-same-term
summary: a known bug
seed: 1
cluster: { nodes: 3, config: { raft: { heartbeatTimeout: 900ms } } }
network: { latency: 10ms }
disk: { latency: 0s }
workload: { clients: 0, rate: 0/s }
duration: 2s
recovery: 0s
faults: []
requests: []
properties: [ vote-sound ]
