name: vote-counted-twice
summary: a known bug
seed: 1
cluster: { nodes: 5, config: { raft: { electionTimeout: 60ms, heartbeatTimeout: 40ms, heartbeatInterval: 20ms, clockDriftBound: 50000ppm, reads: read-index, maxAppendEntries: 4, trailingLogs: 0, maxInflight: 3, maxPending: 3, maxApplyBatch: 3 } } }
network: { latency: 1.234ms..14.453ms, duplicate: 3.4016% }
disk: { latency: 0s..10ms }
clocks: { drift: 50000ppm }
workload: { clients: 0, rate: 0/s, keys: 1, attemptTimeout: 259.904ms, backoff: 50ms..200ms, patience: 15.396311s }
duration: 99.115ms
recovery: 0s
faults: []
requests: []
properties: [ votes-count-once ]
