# yaml-language-server: $schema=../schema/scenario.schema.json
# Raft refuses a join's entry while the leader transfers its leadership. When the transfer fails and a retry appends the
# entry, the join must count as proposed. Otherwise its timeout would be reported as a refusal without effect.
# npm run sim -- --scenario ./scenarios/regressions/join-during-transfer.yaml --seed 5 --mutant retried-join-not-marked
name: join-during-transfer
summary: a node asks to join while the leader tries to hand over to a controller that is down
seed: 5
system: controllers
cluster: { nodes: 3, spares: 1, config: { raft: { electionTimeout: 1s, heartbeatTimeout: 1.65s } } }
network: { latency: 50ms }
disk: { latency: 0s, groupCommit: true }
workload: { clients: 0, rate: 0/s }
duration: 50s
recovery: 0s
faults:
  - { at: 20s, crash: '@leader', afterSend: { message: join-check, n: 1 } }
  - { at: 27.4s, start: ctrl4 }
  - { at: 30s, transfer: { to: ctrl1 }, by: operator }
properties: [proposed-joins-are-known]
