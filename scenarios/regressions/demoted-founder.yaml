# yaml-language-server: $schema=../schema/scenario.schema.json
# A leader did not know the initial configuration, and could not reach an initial member that had become a learner. It
# mistook that node for one whose join had failed, and removed it.
# npm run sim -- --scenario ./scenarios/regressions/demoted-founder.yaml --seed 1 --mutant founder-taken-for-unbound
name: demoted-founder
summary: a founder becomes a learner, and a member that has lost its disk and joined again comes to lead
system: controllers
cluster: { nodes: 3, spares: 1, config: { raft: { heartbeatTimeout: 1s } } }
disk: { latency: 0s }
workload: { clients: 0, rate: 0/s }
duration: 60s
recovery: 0s
faults:
  - { at: 5s, start: ctrl4 }
  - { at: 10s, remove: ctrl4, by: operator }
  - { at: 20s, isolate: ctrl4, for: 1.2s }
  - { at: 20s, join: { node: ctrl4, via: '@follower' }, by: operator }
  - { at: 21s, demote: ctrl1, by: operator }
  - { at: 21s, diskWipe: { node: ctrl4, for: 1us } }
  - { at: 30s, isolate: ctrl1 }
  - { at: 31s, transfer: { to: ctrl4 } }
properties: [removed-for-a-reason]
