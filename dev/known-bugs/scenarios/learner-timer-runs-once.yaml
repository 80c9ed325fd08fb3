name: learner-timer-runs-once
summary: a known bug
seed: 1
cluster: { nodes: 3 }
network: { latency: 10ms }
workload: { clients: 0, rate: 0/s }
duration: 70s
faults:
  - { at: 12s, demote: ctrl3, by: operator }
  - { at: 20s, isolate: ctrl3, for: 10s }
  - { at: 40s, isolate: ctrl3, for: 25s }
recovery: 0s
properties: [ leader-forgotten ]
