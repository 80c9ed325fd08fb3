name: heartbeat-undoes-answer
summary: a known bug
seed: 47
system: controllers
cluster: { nodes: 5, config: { raft: { electionTimeout: 4.929923s, heartbeatTimeout: 1.310665s, maxPending: 4 } } }
network: { latency: 50ms..200ms }
disk: { latency: 0s..10ms, groupCommit: true }
workload: { clients: 0, rate: 0/s, keys: 2, attemptTimeout: 4.929923s, backoff: 50ms..200ms }
duration: 58.600824s
recovery: 0s
faults:
  - { at: 13.246425s, partition: [ [ ctrl2, ctrl3 ], [ ctrl4, ctrl5, ctrl1 ] ], for: 13.216479s }
  - { at: 14.306342s, pause: { node: "@leader", for: 5.876288s } }
  - { at: 39.479101s, crash: ctrl5, for: 217.953ms }
  - { at: 54.878052s, pause: { node: "@leader", for: 6.107256s } }
  - { at: 56.724594s, isolate: ctrl2, for: 11.915856s }
requests: []
properties: [ newest-word ]
