name: term-vote-not-atomic
summary: a known bug
seed: 1
cluster: { nodes: 4, config: { raft: { electionTimeout: 1.708366s, heartbeatTimeout: 2.036921s } } }
network: { latency: 1ms..50ms }
disk: { latency: 0s..20ms }
workload: { clients: 0, rate: 0/s }
duration: 4.839477s
recovery: 0s
faults: []
requests: []
properties: [ vote-sound ]
