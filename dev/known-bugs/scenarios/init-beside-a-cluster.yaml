name: init-beside-a-cluster
summary: a known bug
seed: 1
system: controllers
cluster: { nodes: 3, spares: 1 }
network: { latency: 100ms }
workload: { clients: 0 }
duration: 12s
recovery: 0s
faults:
  - { at: 10s, start: ctrl4 }
  - { at: 10.5s, init: ctrl4 }
properties: [ one-cluster-id ]
