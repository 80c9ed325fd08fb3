# yaml-language-server: $schema=../schema/scenario.schema.json
# A follower does not monitor a leader whose new disk is not in its log yet, so that leader's view needs its own timeout.
# npm run sim -- --scenario ./scenarios/regressions/slow-catch-up-interrupted.yaml --seed 1 --mutant unlisted-view-kept
name: slow-catch-up-interrupted
summary: a controller loses contact with a leader that it knows only with an earlier disk
system: controllers
cluster:
  nodes: 5
  config:
    raft: { maxAppendEntries: 1, maxInflight: 1 }
network: { latency: 100ms }
workload: { clients: 1, rate: 2/s }
duration: 90s
recovery: 0s
faults:
  - { at: 0s, isolate: ctrl2, for: 70s }
  - { at: 30s, diskWipe: { node: ctrl4, for: 3s } }
  - { at: 31s, remove: ctrl4, via: '@leader' }
  - { at: 60s, transfer: { to: ctrl4, via: '@leader' } }
  - { at: 69s, cut: { from: ctrl2, to: ctrl3 } }
  - { at: 76s, isolate: ctrl2 }
properties: [converges-in-3s]
