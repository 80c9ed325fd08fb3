# yaml-language-server: $schema=schema/scenario.schema.json
name: chaos
summary: controllers with the documented settings on a 50–200 ms network, under partitions, isolation and crashes; every run exercises the four documented properties
requirements: [C2, C3, C4, S0.3, S0.7, S1.5, S1.6, S1.7, S2.2, S2.8, S4.2, S4.3]
system: controllers
cluster:
  nodes: 3..5
  spares: 1..2
  config:
    controller:
      heartbeat: { base_timeout: 2s, dynamic_adjustment: true }
      state_sync_interval: 5s
    raft:
      warnWhenLeaderlessFor: 10s
      criticalWhenLeaderlessFor: 15s..30s
      electionTimeout: 2200ms..5s
      heartbeatTimeout: 1s..3s
      snapshotThreshold: 5..100
      trailingLogs: 0..20
network: { latency: 50ms..200ms, duplicate: 0%..2% }
clocks: { drift: 0ppm..500ppm }
workload: { clients: 1, rate: 0.5/s, visits: 0.5/s }
duration: 2m..4m
recovery: 20s
chaos:
  # In every run.
  episodes: [joinBlank, joinInitialized, isolateLeader, loseQuorum]
  # Further faults, as the seed decides.
  every: 2s..10s
  lasts: 500ms..20s
  armed: 40%
  kinds:
    {
      joinTrial: 6,
      isolate: 3,
      partition: 2,
      cut: 2,
      flap: 2,
      clog: 1,
      crash: 3,
      pause: 2,
      transfer: 2,
      remove: 1,
      figure8: 1,
    }
exercise: [one-leader-per-term, converges-in-3s, warns-when-leaderless, join-rejects-initialised]
