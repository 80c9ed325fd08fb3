# yaml-language-server: $schema=../schema/scenario.schema.json
# ctrl3 saves the addition and the removal of ctrl4 at once, and crashes before it records that the addition is committed.
# When it learned that again, its latest configuration was unchanged. So it listed ctrl4, but sent it no heartbeats.
# npm run sim -- --scenario ./scenarios/regressions/two-changes-then-restart.yaml --seed 1 --mutant earlier-commit-unmonitored
name: two-changes-then-restart
summary: a follower restarts with two configurations in its log, of which only the first is committed
system: controllers
cluster: { nodes: 3, spares: 1 }
network: { latency: 10ms }
workload: { clients: 1, rate: 0/s }
duration: 30s
recovery: 0s
faults:
  - { at: 12s, transfer: { to: ctrl1 } }
  - { at: 20s, start: ctrl4 }
  - { at: 20s, isolate: ctrl3, for: 1.2s }
  - { at: 20s, join: { node: ctrl4, as: learner, via: ctrl1 } }
  - { at: 21s, isolate: ctrl2, for: 5s }
  - { at: 21s, remove: ctrl4, via: ctrl1 }
  - { at: 21.2s, crash: ctrl3, afterSave: 1, for: 1ms }
properties: [peers-are-the-members]
