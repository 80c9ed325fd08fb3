# yaml-language-server: $schema=../schema/scenario.schema.json
# The snapshot that lists the new leader as a member was lost, and was resent only after 3 s. Until then, the follower
# could not catch up.
# npm run sim -- --scenario ./scenarios/regressions/leader-unknown-to-one.yaml --seed 5 --mutant lost-snapshot-awaited
name: leader-unknown-to-one
summary: a controller returns that does not know yet that its leader has joined
seed: 5
system: controllers
cluster:
  nodes: 3
  spares: 1
  config:
    raft: { snapshotThreshold: 1, trailingLogs: 0 }
network: { latency: 200ms }
disk: { latency: 0s }
workload: { clients: 0, rate: 0/s }
duration: 20s
recovery: 0s
faults:
  - { at: 0s, isolate: ctrl2, for: 16.1s }
  - { at: 500ms, start: ctrl4 }
  - { at: 7s, cut: { from: ctrl1, to: ctrl3 } }
properties: [lost-messages-are-sent-again]
