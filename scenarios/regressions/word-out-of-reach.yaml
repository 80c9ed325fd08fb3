# yaml-language-server: $schema=../schema/scenario.schema.json
# A reordered heartbeat could mark the leader as offline while the leader's view stayed in use. No timer discarded the
# view later, because the leader was already offline.
# npm run sim -- --scenario ./scenarios/regressions/word-out-of-reach.yaml --seed 5 --mutant word-outlives-late-heartbeat
name: word-out-of-reach
summary: heartbeats overtake each other, and arrive later than controllers wait for them
seed: 5
system: controllers
cluster:
  {
    nodes: 3,
    config:
      { controller: { heartbeat: { base_timeout: 300ms, dynamic_adjustment: false, interval: 140ms } } },
  }
network: { latency: 50ms..200ms, clientLatency: 1ms..5ms }
workload: { clients: 1, rate: 1/s }
duration: 20s
recovery: 0s
properties: [word-goes-with-its-leader]
