name: everyone-listed-online
summary: a known bug
seed: 1
system: controllers
cluster: { nodes: 1, spares: 1 }
network: { order: fifo }
disk: { groupCommit: true }
workload: { clients: 0, rate: 0/s }
duration: 6.638139s
recovery: 0s
faults:
  - { at: 6.53504s, start: ctrl2 }
requests: []
properties: [ converges-in-3s ]
