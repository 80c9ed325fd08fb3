# yaml-language-server: $schema=../schema/scenario.schema.json
# Session ids are log indices, so two clusters give the same ids to different clients. A client that turns to the
# other cluster must not write in a stranger's session there, or be given the stranger's result.
# npm run sim -- --scenario ./scenarios/regressions/session-of-another-cluster.yaml --seed 2 --mutant session-valid-everywhere
name: session-of-another-cluster
summary: clients with sessions of one cluster turn to another, which has given the same ids to others
seed: 2
system: controllers
cluster: { nodes: 1, spares: 1 }
network: { latency: 10ms }
workload: { clients: 4, rate: 8/s }
duration: 45s
recovery: 0s
faults:
  - { at: 1s, start: ctrl2 }
  - { at: 1001ms, init: ctrl2 }
  - { at: 8s, crash: ctrl1, for: 10s }
  - { at: 28s, crash: ctrl2, for: 10s }
properties: [linearizable]
