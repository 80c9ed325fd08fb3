name: forward-drops-session
summary: a known bug
seed: 1
system: controllers
cluster: { nodes: 2 }
network: { order: fifo }
disk: { groupCommit: true }
workload: { clients: 8, rate: 0/s }
duration: 7.547258s
recovery: 0s
faults: []
requests:
  - { at: 1.065473s, client: client8, put: { key: 3, value: 8000001 } }
properties: [ acknowledged-is-durable ]
