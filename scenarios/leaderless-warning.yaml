# yaml-language-server: $schema=schema/scenario.schema.json
name: leaderless-warning
summary: majorities are lost for a long time, nodes restart and pause; a controller that knows no leader for 10 s warns once, and no other does
requirements: [C4, S4.1, S4.2, S4.3, S4.4, S4.5]
system: controllers
cluster:
  nodes: 3..5
  spares: 1
  config:
    raft:
      electionTimeout: 1s..5s
      heartbeatTimeout: 1s..3s
      warnWhenLeaderlessFor: 10s
      criticalWhenLeaderlessFor: 15s..30s
network: { latency: 1ms..50ms }
clocks: { drift: 0ppm..500ppm }
workload: { clients: 1, rate: 1/s }
duration: 8m
chaos:
  every: 5s..25s
  lasts: 8s..70s
  kinds: { partition: 4, isolate: 2, crash: 4, pause: 3, diskSlow: 1, diskWipe: 1, join: 1, remove: 1 }
  partitions: { halves: 1, ring: 1, minority: 1 }
  atLeader: 50%
properties: all
exercise: [leaderless-warning, one-leader-per-term, leader-returns, not leader-forgotten, not leader-events]
