name: bootstrap-after-retries
summary: a known bug
seed: 6
system: controllers
cluster: { nodes: 2, starts: 0s..1m30s, config: { discovery: { bootstrapExpect: 2, retry: { max: 16.432485s } } } }
network: { order: fifo }
disk: { groupCommit: true }
workload: { clients: 0, rate: 0/s }
duration: 1m29.728219s
recovery: 0s
faults:
  - { at: 58.81876s, isolate: ctrl1, for: 39.788215s }
requests: []
properties: [ one-cluster-id ]
