name: audit-forgets-earlier-status
summary: a known bug
seed: 1
system: controllers
cluster: { nodes: 3 }
network: { order: fifo }
disk: { groupCommit: true }
workload: { clients: 0, rate: 0/s }
duration: 21.544181s
recovery: 0s
faults:
  - { at: 20s, crash: "@follower" }
requests: []
properties: [ status-audit ]
