name: candidate-asks-once
summary: a known bug
seed: 1
system: controllers
cluster: { nodes: 3, config: { raft: { heartbeatTimeout: 1s } } }
network: { order: fifo }
disk: { groupCommit: true }
workload: { clients: 0, rate: 0/s }
duration: 2s
recovery: 0s
faults: []
requests: []
properties: [ candidates-ask-again ]
