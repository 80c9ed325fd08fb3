# yaml-language-server: $schema=../schema/scenario.schema.json
# A node that has lost its disk cannot join while its former disk is a member. Only an operator may remove that.
# npm run sim -- --scenario ./scenarios/false-alarms/lost-disk-still-a-member.yaml --seed 1
name: lost-disk-still-a-member
summary: a member of a bootstrapped cluster loses its disk, and nobody removes it
system: controllers
cluster:
  nodes: 3
  config:
    raft: { electionTimeout: 500ms, heartbeatTimeout: 500ms }
    discovery: { bootstrapExpect: 3, retry: { min: 500ms, max: 1s } }
workload: { clients: 0 }
duration: 8s
recovery: 30s
faults:
  - { at: 6s, diskWipe: { node: ctrl3, for: 1s } }
properties: [forms]
