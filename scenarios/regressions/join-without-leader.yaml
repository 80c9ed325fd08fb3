# yaml-language-server: $schema=../schema/scenario.schema.json
# A controller that is cut off from the others gets a join request, and finds no leader for it.
# npm run sim -- --scenario ./scenarios/regressions/join-without-leader.yaml --seed 1 --mutant forwarded-request-waits-longer
name: join-without-leader
summary: an isolated controller responds to a join request within the timeout
system: controllers
cluster: { nodes: 3, spares: 1 }
network: { latency: 10ms }
workload: { clients: 0 }
duration: 2m
recovery: 0s
faults:
  - { at: 15s, isolate: ctrl1 }
  - { at: 30s, join: { node: ctrl4, via: ctrl1 } }
properties: [join-bounded]
