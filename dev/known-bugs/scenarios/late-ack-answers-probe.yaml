name: late-ack-answers-probe
summary: a known bug
seed: 83
system: controllers
cluster: { nodes: 2 }
network: { latency: 2s }
disk: { latency: 0s, groupCommit: true }
workload: { clients: 0, rate: 0/s }
duration: 4.017297s
recovery: 0s
faults: []
requests: []
properties: [ suspects-only-the-silent ]
