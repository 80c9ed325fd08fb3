name: lone-voter-sends-early
summary: a known bug
seed: 89
cluster: { nodes: 1, spares: 1, config: { raft: { electionTimeout: 175.16ms, heartbeatTimeout: 131.207ms } } }
network: { latency: 1ms..5ms }
disk: { latency: 1ms..5ms }
workload: { clients: 0, rate: 0/s, keys: 2, attemptTimeout: 175.16ms, backoff: 50ms..200ms }
duration: 1.706814s
recovery: 0s
faults:
  - { at: 414.622ms, join: { node: ctrl2, as: learner }, by: operator }
  - { at: 550.225ms, start: ctrl2 }
  - { at: 868.264ms, join: { node: ctrl2 }, by: operator }
  - { at: 882.494ms, crash: "@leader", for: 85.257ms }
requests: []
properties: [ message-term ]
