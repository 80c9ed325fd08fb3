# yaml-language-server: $schema=../schema/scenario.schema.json
# A blank node has found the cluster, and is about to join it, when an operator tells it to bootstrap one.
# npm run sim -- --scenario ./scenarios/regressions/init-in-sight.yaml --seed 1 --mutant init-beside-a-cluster
name: init-in-sight
summary: an operator's init reaches a blank node that already knows of the cluster
system: controllers
cluster: { nodes: 3, spares: 1 }
network: { latency: 100ms }
workload: { clients: 0 }
duration: 12s
recovery: 0s
faults:
  - { at: 10s, start: ctrl4 }
  - { at: 10500ms, init: ctrl4 }
properties: [one-cluster-id]
