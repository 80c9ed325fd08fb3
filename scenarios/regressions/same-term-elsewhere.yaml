# yaml-language-server: $schema=../schema/scenario.schema.json
# The leader is wiped, and leads a cluster of its own in the same term before its former followers miss it. They still
# forward requests to it.
# npm run sim -- --scenario ./scenarios/regressions/same-term-elsewhere.yaml --seed 2 --mutant ask-of-any-cluster-served
name: same-term-elsewhere
summary: a wiped leader bootstraps a cluster, and gets a request that was meant for it in its former one
seed: 2
system: controllers
cluster: { nodes: 3, spares: 1, config: { raft: { heartbeatTimeout: 3s } } }
network: { latency: 10ms }
workload: { clients: 0 }
duration: 30s
recovery: 0s
faults:
  - { at: 20s, diskWipe: { node: '@leader', for: 10ms } }
  - { at: 20011ms, init: ctrl1 }
  - { at: 20011ms, init: ctrl2 }
  - { at: 20011ms, init: ctrl3 }
  - { at: 20100ms, join: { node: ctrl4, via: '@follower' } }
properties: [asks-are-redirected]
