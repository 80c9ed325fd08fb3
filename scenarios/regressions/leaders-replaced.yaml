# yaml-language-server: $schema=../schema/scenario.schema.json
# All three members are replaced, so at least one of them is removed while it leads.
# npm run sim -- --scenario ./scenarios/regressions/leaders-replaced.yaml --seed 2 --mutant leaving-leader-abdicates
name: leaders-replaced
summary: a leader holds a lease nearly throughout while every member is replaced
seed: 2
system: controllers
cluster: { nodes: 3, spares: 3 }
network: { latency: 10ms }
workload: { clients: 0 }
duration: 70s
recovery: 0s
faults:
  - { at: 10s, start: ctrl4 }
  - { at: 10s, start: ctrl5 }
  - { at: 10s, start: ctrl6 }
  - { at: 15s, join: { node: ctrl4 } }
  - { at: 17s, join: { node: ctrl5 } }
  - { at: 19s, join: { node: ctrl6 } }
  - { at: 25s, remove: ctrl1 }
  - { at: 40s, remove: ctrl2 }
  - { at: 55s, remove: ctrl3 }
properties: [replacement-without-downtime]
