name: founder-grants-reservation
summary: a known bug
seed: 1
system: controllers
cluster: { nodes: 1, spares: 1 }
network: { latency: 200ms }
workload: { clients: 0 }
discovery: { seeds: none }
duration: 25s
recovery: 0s
faults:
  - { at: 10s, start: ctrl2 }
  - { at: 15s, join: { node: ctrl2 } }
  - { at: 16.1s, init: ctrl2 }
properties: [ join-rejects-initialised ]
