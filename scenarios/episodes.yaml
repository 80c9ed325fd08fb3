# yaml-language-server: $schema=schema/scenario.schema.json
name: episodes
summary: one cluster with the documented settings on a 50–200 ms network, in which each run has the scripted episodes of joins, isolation and quorum loss
requirements: [C2, C3, C4, S0.3, S0.7, S1.5, S1.6, S1.7, S2.1, S2.2, S2.8, S4.2, S4.3]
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
      maxAppendEntries: 4..64
      trailingLogs: 0..20
network: { latency: 50ms..200ms, duplicate: 0%..2% }
clocks: { drift: 0ppm..500ppm }
workload: { clients: 4, rate: 1.5/s, queue: 64, visits: 1/s }
duration: 80s..150s
recovery: 20s
chaos:
  # failTransfer and missReplacement each occur in a quarter of the runs, and the other episodes in all.
  episodes:
    [
      joinWithoutApi,
      joinBlank,
      joinInitialized,
      isolateLeader,
      failTransfer,
      missReplacement,
      divergeLogs,
      loseQuorum,
    ]
  # Additional faults, drawn from the seed. They are frequent, because idle heartbeats cost time and find few bugs.
  every: 500ms..4s
  lasts: 500ms..15s
  armed: 40%
  fullRecovery: 10%
  kinds:
    {
      joinTrial: 6,
      isolate: 3,
      partition: 2,
      cut: 2,
      flap: 2,
      clog: 2,
      slow: 4,
      crash: 3,
      pause: 2,
      transfer: 2,
      remove: 2,
      demote: 1,
      promote: 1,
      figure8: 1,
    }
# The four documented properties, and the others that most runs exercise.
# prettier-ignore
exercise: [
  single-leader, status-convergence, leaderless-warning, join-validation, replication, several,
  newer-rumours-win, serves, leader-changed, leader-fell, candidacy-repeated, partition-healed,
  snapshot-installed, configuration-changed, learner-promoted, read-by-lease, founding-agrees,
  searches-in-order, endpoint-exact, membership-events, events-are-changes, listed-members, mode-events,
  listed-fields, wish-answered, suspicion-refuted, leaderless-warning-over, world-fidelity,
  not transfer-ends, not leader-returns, not truncation-discipline, not snapshot-sessions, not exactly-once,
  not heeds-only-members, not tells-stale-leaders, not ignores-other-incarnations,
  not removed-members-are-silent, not transfers-when-caught-up, not lost-messages-are-sent-again,
  not verdicts-are-informed, not catches-up, not lists-are-right, not nobody-offline-when-slow,
  not nobody-offline-when-calm, not newest-word, not flapping-does-not-silence,
  not transfer-moves-leadership
  ]
