# yaml-language-server: $schema=../schema/scenario.schema.json
# A node that was cut off finds the cluster only after the faults, and joins it. It gets a long log one entry at a time,
# which takes longer than the rest of the recovery.
# npm run sim -- --scenario ./scenarios/false-alarms/late-newcomer.yaml --seed 1
name: late-newcomer
summary: a member that joins after the faults still catches up when the run ends
system: controllers
cluster:
  nodes: 3
  spares: 1
  config: { raft: { maxAppendEntries: 1, maxInflight: 1, snapshotThreshold: 8192 } }
network: { latency: 100ms }
workload: { clients: 4, rate: 8/s }
duration: 5m
recovery: 150s
faults:
  - { at: 290s, isolate: ctrl4 }
  - { at: 291s, start: ctrl4 }
properties: [recovers]
