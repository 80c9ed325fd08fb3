name: pre-vote-puts-off-election
summary: a known bug
seed: 1
cluster: { nodes: 2, config: { raft: { heartbeatTimeout: 977.453ms } } }
network: { order: fifo }
disk: { latency: 0s }
workload: { clients: 0, rate: 0/s }
duration: 1.286474s
recovery: 0s
faults: []
requests: []
properties: [ pre-vote-changes-nothing ]
