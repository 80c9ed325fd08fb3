# yaml-language-server: $schema=../schema/scenario.schema.json
# A voter counted as caught up if it lacked at most one message of entries. With one entry per message, only the fastest
# voter qualifies while clients write, so leadership was never transferred to the preferred controller.
# npm run sim -- --scenario ./scenarios/regressions/never-quite-caught-up.yaml --seed 9 --mutant preferred-lacks-one-batch
name: never-quite-caught-up
summary: the leader is not preferred, clients write all the time, and the preferred controller always lacks an entry or two
system: controllers
cluster: { nodes: 3, preferredLeaders: 1, config: { raft: { maxAppendEntries: 1 } } }
network: { latency: 50ms..200ms }
disk: { latency: 0s }
workload: { clients: 8, rate: 40/s }
duration: 50s
recovery: 0s
faults:
  - { at: 20s, transfer: { to: ctrl1 } }
properties: [preferred-leads]
