name: beat-echoes-overtaken
summary: a known bug
seed: 1
system: controllers
cluster: { nodes: 2 }
network: { latency: 50ms..2s }
disk: { groupCommit: true }
workload: { clients: 0, rate: 0/s }
duration: 4.500001s
recovery: 0s
faults: []
requests: []
properties: [ beats-reach-every-peer ]
