name: session-valid-everywhere
summary: a known bug
seed: 2
system: controllers
cluster: { nodes: 1, spares: 1 }
network: { latency: 10ms }
workload: { clients: 4, rate: 8/s }
duration: 45s
recovery: 0s
faults:
  - { at: 1s, start: ctrl2 }
  - { at: 1.001s, init: ctrl2 }
  - { at: 8s, crash: ctrl1, for: 10s }
  - { at: 28s, crash: ctrl2, for: 10s }
properties: [ linearizable ]
