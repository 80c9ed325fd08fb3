name: bound-node-counts-as-voter
summary: a known bug
seed: 1
system: controllers
cluster: { nodes: 3, spares: 1 }
workload: { clients: 0 }
discovery: { seeds: none }
duration: 1m10s
recovery: 0s
faults:
  - { at: 10s, start: ctrl4 }
  - { at: 12s, join: { node: ctrl4, as: learner } }
  - { at: 18s, remove: ctrl4 }
properties: [ join-settles ]
