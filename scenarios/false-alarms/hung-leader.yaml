# yaml-language-server: $schema=../schema/scenario.schema.json
# The leader hangs in a save that outlasts the fault and the run. It does not learn that the others have elected a
# successor, and is effectively down.
# npm run sim -- --scenario ./scenarios/false-alarms/hung-leader.yaml --seed 1
name: hung-leader
summary: a save of the leader never ends
system: raft
cluster: { nodes: 3 }
workload: { clients: 1, rate: 2/s }
duration: 1m
faults:
  - { at: 20s, diskSlow: { node: '@leader', latency: 1h, for: 20s } }
properties: [recovers]
