# yaml-language-server: $schema=schema/scenario.schema.json
name: chaos
summary: controllers on a 50–200 ms network, under partitions, isolation and crashes; each seed draws its features, and exercises the four documented properties
requirements: [C2, C3, C4, S0.2, S0.3, S0.4, S0.5, S0.7, S1.5, S1.6, S1.7, S2.1, S2.2, S2.8, S3.3, S4.2, S4.3]
system: controllers
cluster:
  nodes: 2..5
  spares: 1..2
  config:
    controller:
      heartbeat: { base_timeout: 2s, dynamic_adjustment: true }
      state_sync_interval: 5s
    raft:
      electionTimeout: 2200ms..5s
      heartbeatTimeout: 1s..3s
network: { latency: 50ms..200ms, duplicate: 0%..2% }
workload: { clients: 10, queue: 64, visits: 1/s, lists: 0.3/s }
acceptance: drawn
chaos:
  # The faults are in input/file/default-faults.ts, with the features that only add faults.
  preset: default
  # The share of the seeds that draw each further feature. After a change, measure it as CONTRIBUTING.md describes.
  features:
    bootstrap: 25%
    init: 12%
    eviction: 50%
    preferredLeaders: 25%
    joinTimeouts: 40%
    heartbeats: 30%
    leases: 25%
    voteGuard: 25%
    readIndex: 30%
    compaction: 65%
    smallBatches: 55%
    slowApply: 25%
    backPressure: 20%
    fewSessions: 10%
    perNode: 15%
    otherSettings: 100%
    documentedWarnings: 15%
    earlyWarnings: 100%
    discovery: 35%
    balancer: 22%
    checkTimeout: 85%
    drift: 50%
    steadyLatency: 25%
    overloadedClients: 10%
    busyClients: 25%
    fallingLeaders: 30%
    idleClients: 85%
    secondCluster: 20%
    conflictingLogs: 70%
    pacedClients: 100%
  # Some properties need a long quiet period, which these seeds have before their acceptance phase.
  fullRecovery: 10%
# The four documented properties, and the others that nine in ten runs exercise.
# prettier-ignore
exercise: [
  documented, lemma, audit-reasons, searches-in-order, leaderless-warning, join-validation, replication,
  one-answer-200, accepts-work, recovers, serves, leader-stays, leader-changed, leader-fell,
  candidacy-repeated, partition-healed, snapshot-installed, configuration-changed, learner-promoted,
  dynamic-threshold, active-sync, status-audit, endpoint-exact, membership-events, leadership-events,
  events-are-changes, listed-members, wish-answered, suspicion-refuted, world-fidelity, writes-are-prompt,
  reads-are-prompt, catch-up-is-prompt, transfers-are-prompt, elections-are-prompt, controllers-are-prompt,
  no-needless-messages, no-needless-saves, no-needless-timers, work-gets-done, events-are-true,
  log-lines-are-true, responses-are-true, no-request-is-dropped,
  not reads-by-lease, not truncation-discipline, not snapshot-sessions, not exactly-once,
  not heeds-only-members, not tells-stale-leaders, not ignores-other-incarnations,
  not removed-members-are-silent, not transfers-when-caught-up, not lost-messages-are-sent-again,
  not changes-leave-a-quorum, not verdicts-are-informed, not founders-are-blank,
  not proposer-reports-to-itself, not changes-are-not-forgotten, not evictions-count-voters, not catches-up,
  not newest-word, not flapping-does-not-silence, not hands-over-to-preferred
  ]
