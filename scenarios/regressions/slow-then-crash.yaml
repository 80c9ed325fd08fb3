# yaml-language-server: $schema=../schema/scenario.schema.json
# Heartbeats that arrived 20 s late raised the average delay without a limit, although the link had long recovered. Their
# sender crashed just then, and was listed as offline only after 11 s.
# npm run sim -- --scenario ./scenarios/regressions/slow-then-crash.yaml --seed 1 --mutant late-heartbeats-raise-timeout
name: slow-then-crash
summary: a follower's link is slow, recovers, and the follower then crashes
system: controllers
cluster: { nodes: 3 }
network: { latency: 50ms..200ms }
workload: { clients: 0, rate: 0/s }
duration: 50s
recovery: 0s
faults:
  - { at: 12s, transfer: { to: ctrl1 } }
  - { at: 15s, slow: { link: { from: ctrl3, to: ctrl1 }, latency: 20s, for: 5s } }
  - { at: 40s, crash: ctrl3 }
properties: [converges-in-3s]
