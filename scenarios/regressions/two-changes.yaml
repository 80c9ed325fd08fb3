# yaml-language-server: $schema=../schema/scenario.schema.json
# The bug of 2015 in Raft's membership changes: a leader must commit an entry of its own term before it changes the
# membership. With the known bug, the run takes these steps; the report's S1 is ctrl4, and S2 is ctrl3.
# 1. ctrl4 leads term 2, is cut off, and appends the demotion of ctrl3. Its voters are now ctrl1, ctrl2 and ctrl4.
# 2. ctrl3 leads term 3, and at once appends the demotion of ctrl1. Its voters are now ctrl2, ctrl3 and ctrl4, so it
#    commits an entry that only it and ctrl2 have.
# 3. ctrl4 leads term 5 with ctrl1's vote, which is a majority of its own voters. Both lack the committed entry.
# npm run sim -- --scenario ./scenarios/regressions/two-changes.yaml --seed 28 --mutant single-change-without-own-term-commit
name: two-changes
summary: leaders of different terms change the membership at the same time
seed: 28
cluster:
  nodes: 4
  config:
    raft: { electionTimeout: 400ms, heartbeatTimeout: 502.576ms }
network: { latency: 1ms..20ms, order: fifo }
workload: { clients: 1, rate: 0/s, attemptTimeout: 200ms, patience: 789.277ms }
duration: 5s
recovery: 0s
faults:
  - { at: 2s, isolate: ctrl1, for: 1s }
  - { at: 2s, crash: ctrl2, afterSend: { message: append, n: 1 } }
  - { at: 2s, isolate: ctrl3, afterSend: { message: append, n: 4 } }
  - { at: 2.3s, isolate: ctrl4, for: 1s, afterSend: { n: 4 } }
  - { at: 2.5s, demote: ctrl3, by: operator }
  - { at: 3s, demote: ctrl1, by: operator }
requests:
  - { at: 2s, client: client1, put: { key: 0, value: 1000002 } }
properties: [leader-completeness]
