# yaml-language-server: $schema=../schema/scenario.schema.json
# A follower sent its leader no heartbeats until it had reached that leader's join in the log. While it caught up, all
# other members listed it as offline.
# npm run sim -- --scenario ./scenarios/regressions/slow-catch-up.yaml --seed 1 --mutant unknown-leader-not-echoed
name: slow-catch-up
summary: a controller returns that needs many seconds to learn that its leader has joined
system: controllers
cluster:
  nodes: 3
  spares: 1
  config:
    raft: { maxAppendEntries: 1, maxInflight: 1 }
network: { latency: 100ms }
workload: { clients: 1, rate: 2/s }
duration: 80s
recovery: 0s
faults:
  - { at: 0s, isolate: ctrl2, for: 70s }
  - { at: 30s, start: ctrl4 }
  - { at: 60s, transfer: { to: ctrl4, via: '@leader' } }
properties: [converges-in-3s]
