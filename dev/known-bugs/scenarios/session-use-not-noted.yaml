name: session-use-not-noted
summary: a known bug
seed: 1
cluster: { nodes: 1, config: { raft: { heartbeatTimeout: 977.453ms } } }
network: { order: fifo }
disk: { latency: 0s }
workload: { clients: 1, rate: 0/s }
duration: 1.58094s
recovery: 0s
faults: []
requests:
  - { at: 683.77ms, client: client1, cas: { key: 2, expected: 1000001, value: 1000001 } }
properties: [ exactly-once ]
