# yaml-language-server: $schema=../schema/scenario.schema.json
# A configuration was sent immediately, even to a member that it demotes. That member may neither start an election nor
# vote for a candidate with a shorter log, so an even number of voters could remain without a leader. The leader must
# wait for the commit before it sends the configuration to that member.
# npm run sim -- --scenario ./scenarios/regressions/vote-taken-early.yaml --seed 1 --mutant configuration-not-held-back
name: vote-taken-early
summary: a voter has the configuration that demotes it before that is committed
cluster: { nodes: 4 }
network: { latency: 5ms }
disk: { latency: 0s }
workload: { clients: 0, rate: 0/s }
duration: 10s
recovery: 0s
faults:
  - { at: 7s, demote: '@follower' }
properties: [vote-kept-until-committed]
