name: refusal-repeats-guess
summary: a known bug
seed: 86
cluster: { nodes: 3, config: { raft: { electionTimeout: 645.838ms, heartbeatTimeout: 977.453ms, heartbeatInterval: 195.49ms, clockDriftBound: 50ppm, reads: read-index, snapshotThreshold: 3, trailingLogs: 0, maxInflight: 1, maxApplyBatch: 1, applyDelay: 741us } } }
network: { latency: 2.631ms..35.372ms }
disk: { latency: 0s..10ms }
clocks: { drift: 50ppm }
workload: { clients: 0, rate: 0/s, keys: 1, attemptTimeout: 519.573ms, backoff: 50ms..200ms, patience: 20.710478s }
duration: 12.729846s
recovery: 0s
faults:
  - { at: 1.623291s, crash: "@leader", for: 2.099331s }
  - { at: 3.599872s, crash: "@leader", for: 1.501014s }
  - { at: 5.025169s, crash: "@leader", for: 2.303762s }
  - { at: 6.558347s, crash: "@leader", for: 3.014407s }
requests: []
properties: [ bounded-resends ]
