name: bound-node-counts-as-voter
summary: a known bug
seed: 1
system: controllers
cluster: { nodes: 1, spares: 1 }
network: { order: fifo }
disk: { groupCommit: true }
workload: { clients: 0, rate: 0/s }
duration: 10.111696s
recovery: 0s
faults:
  - { at: 10s, start: ctrl2 }
requests: []
properties: [ voters-are-marked ]
