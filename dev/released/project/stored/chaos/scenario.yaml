name: chaos-shrunk
summary: "vote-sound as in chaos, seed 1: ctrl1 grants ctrl3 its vote in term 2 before that vote is durable."
cluster:
  nodes: 2
  config:
    raft: { heartbeatTimeout: 900ms }
disk: { latency: 0s }
workload: { clients: 0, rate: 0/s }
duration: 2s
recovery: 0s
faults: []
requests: []
properties: [ vote-sound ]
