name: static-heartbeat-15s
summary: a known bug
seed: 99
system: controllers
cluster: { nodes: 2 }
network: { order: fifo }
disk: { groupCommit: true }
workload: { clients: 0, rate: 0/s }
duration: 9.535041s
recovery: 0s
faults:
  - { at: 6.53504s, cut: { from: "@follower", to: "@leader" } }
requests: []
properties: [ converges-in-3s ]
