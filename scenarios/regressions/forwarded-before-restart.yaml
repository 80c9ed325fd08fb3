# yaml-language-server: $schema=../schema/scenario.schema.json
# A follower's tags of forwarded requests must differ from those before its restart. Otherwise it passes the leader's
# late response to an earlier request on to another client.
# npm run sim -- --scenario ./scenarios/regressions/forwarded-before-restart.yaml --seed 3 --mutant forward-tags-restart
name: forwarded-before-restart
summary: a follower restarts again and again while the leader's responses to its forwarded requests are under way
seed: 3
system: controllers
cluster: { nodes: 3 }
network: { latency: 10ms..600ms, clientLatency: 1ms }
workload: { clients: 6, rate: 20/s, attemptTimeout: 1s }
duration: 20s
recovery: 0s
faults:
  - { at: 12s, crash: '@follower', for: 1ms }
  - { at: 13s, crash: '@follower', for: 1ms }
  - { at: 14s, crash: '@follower', for: 1ms }
  - { at: 15s, crash: '@follower', for: 1ms }
  - { at: 16s, crash: '@follower', for: 1ms }
  - { at: 17s, crash: '@follower', for: 1ms }
properties: [linearizable]
