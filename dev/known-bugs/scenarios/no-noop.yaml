name: no-noop
summary: a known bug
seed: 1
cluster: { nodes: 1, config: { raft: { heartbeatTimeout: 900ms } } }
network: { order: fifo }
disk: { latency: 0s }
workload: { clients: 0, rate: 0/s }
duration: 2s
recovery: 0s
faults: []
requests: []
properties: [ leadership-starts-afresh ]
