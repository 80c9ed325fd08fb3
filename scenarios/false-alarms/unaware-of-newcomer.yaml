# yaml-language-server: $schema=../schema/scenario.schema.json
# A node that was down for a long time catches up slowly. Until it reaches the entry that added a new member, it sends
# that member no heartbeats, and the new member sees it as offline. The member list is correct: the leader hears from
# both.
# npm run sim -- --scenario ./scenarios/false-alarms/unaware-of-newcomer.yaml --seed 1
name: unaware-of-newcomer
summary: a node returns and does not know yet of a node that joined while it was down
system: controllers
cluster:
  nodes: 3
  spares: 1
  config: { raft: { maxAppendEntries: 1, maxInflight: 1, snapshotThreshold: 100000 } }
network: { latency: 200ms, clientLatency: 100us..50ms }
disk: { latency: 0s..10ms }
workload: { clients: 1, rate: 2/s, keys: 4, patience: 9s }
duration: 150s
recovery: 0s
faults:
  - { at: 10s, crash: ctrl1, for: 100s }
  - { at: 50s, start: ctrl4 }
properties: [nobody-offline-when-calm]
