# yaml-language-server: $schema=../schema/scenario.schema.json
# A follower crashes, so the leader records it as offline once its last proof of life is old.
# npm run sim -- --scenario ./scenarios/regressions/audited-evidence.yaml --seed 1 --mutant audit-drops-evidence-age
name: audited-evidence
summary: the audit record of a crashed follower has the age of its last proof of life
system: controllers
cluster: { nodes: 3 }
network: { latency: 10ms }
workload: { clients: 0 }
duration: 30s
recovery: 0s
faults:
  - { at: 20s, crash: '@follower' }
properties: [audit-reasons]
