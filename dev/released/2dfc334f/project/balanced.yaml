name: balanced
summary: the leader crashes behind the balancer that --config describes
system: controllers
cluster:
  nodes: 3
  config: { raft: { electionTimeout: 1s, heartbeatTimeout: 1s } }
network: { latency: 5ms..20ms }
workload: { clients: 1, rate: 2/s }
duration: 5s
recovery: 5s
faults:
  - { at: 3s, crash: '@leader', for: 1s }
