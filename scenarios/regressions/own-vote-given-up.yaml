# yaml-language-server: $schema=../schema/scenario.schema.json
# A leader stayed the leader while it removed itself, with a configuration in its log in which it has no vote. With an
# even number of voters, no other node could win the next election. The leader must transfer leadership before it loses
# its vote.
# npm run sim -- --scenario ./scenarios/regressions/own-vote-given-up.yaml --seed 1 --mutant leader-gives-up-its-vote
name: own-vote-given-up
summary: a leader is removed, and appends its own removal before it has transferred leadership
cluster: { nodes: 2 }
disk: { latency: 0s }
workload: { clients: 0, rate: 0/s }
duration: 6s
recovery: 0s
faults:
  - { at: 4s, remove: '@leader' }
properties: [vote-kept-until-committed]
