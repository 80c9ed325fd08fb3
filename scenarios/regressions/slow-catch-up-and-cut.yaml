# yaml-language-server: $schema=../schema/scenario.schema.json
# A follower ignored its leader's view until it had reached that leader's join in the log. While it caught up, it listed
# a member as offline that only it could not reach.
# npm run sim -- --scenario ./scenarios/regressions/slow-catch-up-and-cut.yaml --seed 1 --mutant unlisted-view-ignored
name: slow-catch-up-and-cut
summary: a controller that does not know of its leader's join cannot reach another follower
system: controllers
cluster:
  nodes: 3
  spares: 1
  config:
    raft: { maxAppendEntries: 1, maxInflight: 1 }
network: { latency: 100ms }
workload: { clients: 1, rate: 2/s }
duration: 90s
recovery: 0s
faults:
  - { at: 0s, isolate: ctrl2, for: 70s }
  - { at: 30s, start: ctrl4 }
  - { at: 60s, transfer: { to: ctrl4, via: '@leader' } }
  - { at: 69s, cut: { from: ctrl2, to: ctrl3 } }
properties: [converges-in-3s]
