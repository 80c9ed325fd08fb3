# yaml-language-server: $schema=../schema/scenario.schema.json
# The target of a transfer starts an election right after it has heard from its leader, and is then cut off. Its election
# timer fires within the vote guard, so it must wait for the guard to end, and then request votes again.
# npm run sim -- --scenario ./scenarios/regressions/transfer-within-guard.yaml --seed 2 --mutant guarded-candidate-stops
name: transfer-within-guard
summary: the election of a transfer times out before the vote guard of its candidate has ended
seed: 2
system: controllers
cluster: { nodes: 3, config: { raft: { heartbeatTimeout: 3s, electionTimeout: 1s } } }
network: { latency: 100ms }
disk: { latency: 0s }
workload: { clients: 0, rate: 0/s }
duration: 40s
recovery: 0s
faults:
  - { at: 20s, transfer: { to: '@follower' } }
  - { at: 20250ms, partition: [[ctrl1], [ctrl2], [ctrl3]] }
properties: [work-gets-done]
