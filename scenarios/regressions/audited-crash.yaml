# yaml-language-server: $schema=../schema/scenario.schema.json
# A follower crashes, so its record changes from online to offline.
# npm run sim -- --scenario ./scenarios/regressions/audited-crash.yaml --seed 1 --mutant audit-forgets-earlier-status
name: audited-crash
summary: the audit record of a crashed follower has its status before and after
system: controllers
cluster: { nodes: 3 }
network: { latency: 10ms }
workload: { clients: 0 }
duration: 30s
recovery: 0s
faults:
  - { at: 20s, crash: '@follower' }
properties: [status-audit]
