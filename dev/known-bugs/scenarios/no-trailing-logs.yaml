name: no-trailing-logs
summary: a known bug
seed: 1
cluster: { nodes: 3, config: { raft: { snapshotThreshold: 5, trailingLogs: 2 } } }
network: { latency: 10ms }
workload: { clients: 1, rate: 5/s }
duration: 15s
faults: []
recovery: 0s
properties: [ no-needless-saves ]
