# yaml-language-server: $schema=../schema/scenario.schema.json
# A member without a leader asks its contacts for one, and a contact belongs to another cluster. That cluster's leader
# would confirm the removal of a node that it has never had, and the member would pass the confirmation on.
# npm run sim -- --scenario ./scenarios/regressions/redirected-to-strangers.yaml --seed 1 --mutant redirect-to-any-cluster
name: redirected-to-strangers
summary: a member without a leader forwards an operator's request, and only another cluster responds
system: controllers
cluster: { nodes: 2, spares: 1 }
network: { latency: 10ms }
workload: { clients: 0 }
duration: 60s
recovery: 0s
faults:
  - { at: 10s, start: ctrl3 }
  - { at: 10001ms, init: ctrl3 }
  - { at: 20s, crash: ctrl2 }
  - { at: 35s, remove: ctrl2 }
properties: [wish-is-committed]
