name: learner-timer-runs-once
summary: a known bug
seed: 1
cluster: { nodes: 1, config: { raft: { heartbeatTimeout: 977.453ms } } }
network: { order: fifo }
disk: { latency: 0s }
workload: { clients: 0, rate: 0/s }
duration: 4.254421s
recovery: 0s
faults:
  - { at: 2.099765s, diskWipe: { node: "@leader", for: 1.078176s } }
requests: []
properties: [ timers-keep-running ]
