name: commit-waits-for-heartbeat
summary: a known bug
seed: 1
system: controllers
cluster: { nodes: 2 }
network: { order: fifo }
disk: { latency: 0s, groupCommit: true }
workload: { clients: 8, rate: 0/s }
duration: 3.750001s
recovery: 0s
faults: []
requests:
  - { at: 1.065473s, client: client8, put: { key: 3, value: 8000001 } }
properties: [ writes-are-prompt ]
