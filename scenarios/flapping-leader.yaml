# yaml-language-server: $schema=schema/scenario.schema.json
name: flapping-leader
summary: leaders lose their leadership soon after each election; that must not suppress the leaderless warning
requirements: [C4, S4.3, S4.5]
system: controllers
cluster:
  nodes: 3
  config:
    raft:
      electionTimeout: 4s..6s
      heartbeatTimeout: 1s..2s
      warnWhenLeaderlessFor: 10s..15s
      criticalWhenLeaderlessFor: 20s..40s
network: { latency: 1ms..30ms }
workload: { clients: 1, rate: 1/s }
duration: 6m
chaos:
  every: 1s..6s
  lasts: 1s..6s
  kinds: { isolate: 4, flap: 3, cut: 2, crash: 2 }
  atLeader: 90%
properties: all
# prettier-ignore
exercise: [
  leaderless-warning, one-leader-per-term, not leader-forgotten, not repairs-when-warned, not rearms,
  not leader-events
  ]
