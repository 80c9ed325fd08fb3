name: next-leader-forgets-leavers
summary: a known bug
seed: 14
cluster: { nodes: 4, config: { raft: { electionTimeout: 419.088ms, heartbeatTimeout: 651.876ms, maxAppendEntries: 1, maxInflight: 1 } } }
network: { latency: 1ms..20ms }
disk: { latency: 0s..10ms }
workload: { clients: 0, rate: 0/s, keys: 2, attemptTimeout: 123.039ms, backoff: 50ms..200ms, patience: 701.826ms }
duration: 6.297249s
recovery: 0s
faults:
  - { at: 2.832393s, partition: [ [ ctrl2 ], [ ctrl1, ctrl3, ctrl4 ] ], for: 302.033ms }
  - { at: 4.177425s, isolate: ctrl1, for: 659.31ms, afterSend: { message: append, n: 11 } }
  - { at: 4.177425s, isolate: ctrl2, for: 1.745776s, afterSend: { message: append, n: 1 } }
  - { at: 4.919963s, demote: ctrl4, by: operator }
  - { at: 6.122591s, crash: ctrl1, for: 2.667079s, afterSend: { message: append, n: 5 } }
requests: []
properties: [ vote-kept-until-committed ]
