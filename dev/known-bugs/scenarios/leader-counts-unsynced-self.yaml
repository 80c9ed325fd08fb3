name: leader-counts-unsynced-self
summary: a known bug
seed: 1
cluster: { nodes: 1, config: { raft: { heartbeatTimeout: 977.453ms } } }
network: { order: fifo }
workload: { clients: 1, rate: 0/s }
duration: 1.481229s
recovery: 0s
faults: []
requests:
  - { at: 1.476996s, client: client1, cas: { key: 3, value: 1000004 } }
properties: [ durable-quorum ]
