# yaml-language-server: $schema=../schema/scenario.schema.json
# The state check finds a blank node, but an operator initializes it before the leader reserves it. Only the
# reservation keeps it out of the configuration.
# npm run sim -- --scenario ./scenarios/regressions/initialized-during-join.yaml --seed 1 --mutant founder-grants-reservation
name: initialized-during-join
summary: a node becomes a cluster of its own between the state check and the reservation
system: controllers
cluster: { nodes: 1, spares: 1 }
discovery: { seeds: none }
network: { latency: 200ms }
workload: { clients: 0 }
duration: 25s
recovery: 0s
faults:
  - { at: 10s, start: ctrl2 }
  - { at: 15s, join: { node: ctrl2 } }
  - { at: 16.1s, init: ctrl2 }
properties: [join-rejects-initialised]
