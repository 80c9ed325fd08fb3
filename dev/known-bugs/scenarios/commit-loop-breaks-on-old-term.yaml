name: commit-loop-breaks-on-old-term
summary: a known bug
seed: 9
cluster: { nodes: 1, config: { raft: { electionTimeout: 645.838ms, heartbeatTimeout: 977.453ms, heartbeatInterval: 195.49ms, clockDriftBound: 50ppm, reads: read-index, maxInflight: 1, maxApplyBatch: 1, applyDelay: 741us } } }
clocks: { drift: 50ppm }
workload: { clients: 0, rate: 0/s }
duration: 20.609924s
recovery: 0s
faults:
  - { at: 2.644856s, crash: "@leader", for: 3.014407s }
requests: []
properties: [ leader-returns ]
