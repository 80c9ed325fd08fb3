name: bootstrap-when-alone
summary: a known bug
seed: 1
system: controllers
cluster: { nodes: 4, starts: 0s..1m30s, config: { discovery: { bootstrapExpect: 3 } } }
network: { order: fifo }
disk: { groupCommit: true }
workload: { clients: 0, rate: 0/s }
duration: 31.557884s
recovery: 0s
faults:
  - { at: 13.757437s, partition: [ [ ctrl2 ], [ ctrl4 ] ], for: 21.731182s }
requests: []
properties: [ one-cluster-id ]
