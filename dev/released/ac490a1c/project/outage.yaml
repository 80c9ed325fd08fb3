name: outage
summary: clients wait while the leader is down
seed: 1
cluster:
  nodes: 3
  config: { raft: { electionTimeout: 2s, heartbeatTimeout: 2s } }
workload: { clients: 1, rate: 2/s }
duration: 20s
recovery: 5s
faults:
  - { at: 10s, crash: '@leader', for: 5s }
