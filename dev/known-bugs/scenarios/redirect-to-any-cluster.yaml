name: redirect-to-any-cluster
summary: a known bug
seed: 1
system: controllers
cluster: { nodes: 2, spares: 1 }
network: { latency: 10ms }
workload: { clients: 0 }
duration: 1m
recovery: 0s
faults:
  - { at: 10s, start: ctrl3 }
  - { at: 10.001s, init: ctrl3 }
  - { at: 20s, crash: ctrl2 }
  - { at: 35s, remove: ctrl2 }
properties: [ wish-is-committed ]
