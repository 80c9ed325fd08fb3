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
      warnWhenLeaderlessFor: 10s..12s
      criticalWhenLeaderlessFor: 13s..25s
      electionTimeout: 2200ms..5s
      heartbeatTimeout: 1s..3s
network: { latency: 50ms..200ms, duplicate: 0%..2% }
workload: { clients: 4, queue: 64, visits: 1/s, lists: 0.3/s }
duration: 70s..110s
recovery: 20s
chaos:
  # These exercise the four documented properties in every run, before any other fault.
  episodes: [joinBlank, joinInitialized, isolateLeader]
  # The share of the seeds that draw each feature. After a change, measure it as CONTRIBUTING.md describes.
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
    discovery: 35%
    balancer: 20%
    drift: 50%
    busyClients: 25%
    fallingLeaders: 30%
    idleClients: 85%
    frequentFaults: 65%
    lostDisks: 20%
    interruptedJoins: 35%
    quorumLoss: 15%
    longOutages: 30%
    missedReplacement: 40%
    secondCluster: 20%
    hastyOperators: 65%
    lateMessages: 50%
  lasts: 500ms..12s
  armed: 40%
  absent: 30%
  fullRecovery: 25%
  kinds:
    {
      joinTrial: 6,
      isolate: 3,
      partition: 2,
      cut: 2,
      flap: 1,
      clog: 2,
      slow: 3,
      lossy: 1,
      duplicate: 1,
      crash: 4,
      pause: 2,
      drift: 1,
      diskSlow: 1,
      diskFull: 1,
      transfer: 2,
      join: 1,
      remove: 2,
      demote: 1,
      promote: 1,
      figure8: 1,
      ambush: 2,
      burst: 1,
    }
# The four documented properties, and the others that nine in ten runs exercise.
# prettier-ignore
exercise: [
  one-leader-per-term, converges-in-3s, warns-when-leaderless, join-rejects-initialised, one-answer-200,
  lease-covered, vote-guard, leader-stays, leader-forgotten, leader-steps-down, vote-sound,
  elected-by-majority, term-vote-monotonic, votes-for-up-to-date, waits-after-vote, counts-only-members,
  leader-belief, log-matching, terms-monotone-along-log, leader-append-only, match-index-sound,
  match-monotonic, index-order, bounded-windows, bounded-resends, leader-completeness, state-machine-safety,
  durable-quorum, commit-own-term, commit-applied-monotonic, configuration-discipline,
  vote-kept-until-committed, lease-sound, answers-its-leader, message-term, durable-before-send,
  state-digest, snapshot-fold, snapshot-configuration, acknowledged-is-durable, refused-has-no-effect,
  read-index-sound, reads-return-the-state, role-transitions, follows-later-terms, terms-rise-for-a-reason,
  contact-is-with-the-leader, steps-down-for-a-reason, pre-vote-changes-nothing, votes-are-answered,
  stands-when-leader-is-silent, campaigns-only-as-voter, candidacy-starts-alone, votes-count-once,
  leadership-starts-afresh, appends-are-answered, appends-take-effect, snapshots-take-effect,
  responses-count-as-sent, appends-tell-the-truth, entries-leave-at-once, refusals-move-back,
  heartbeats-reach-every-member, compacts-as-configured, reads-wait-for-a-new-round, refuses-for-a-reason,
  timers-keep-running, timers-as-configured, suspects-get-time, suspects-only-the-silent,
  the-dead-are-probed, newer-rumours-win, probes-are-passed-on, blank-ignores-raft, beats-reach-every-peer,
  echoes-prove-life, peers-are-the-members, word-goes-with-its-leader, differences-are-proposed,
  questions-are-answered, asks-are-redirected, late-answers-change-nothing, tickets-are-new,
  proposed-joins-are-known, unfinished-joins-come-first, seeds-are-remembered, repairs-when-warned,
  controller-timers-keep-running, deadlines-as-configured, promoted-when-caught-up, answered,
  read-your-writes, linearizable, serves, leader-changed, leader-fell, candidacy-repeated, partition-healed,
  snapshot-installed, configuration-changed, learner-promoted, dynamic-threshold, active-sync, status-audit,
  audit-reasons, one-cluster-id, founding-agrees, gossip-decides-nothing, searches-in-order,
  removed-for-a-reason, rearms, time-since-leader, never-warns-early, never-warns-under-a-leader,
  warns-once, episode-history, endpoint-exact, membership-events, leadership-events, events-are-changes,
  listed-members, peer-events, leader-events, mode-events, listed-fields, join-order,
  join-rejects-unreachable, join-rejects-misfits, join-atomic, join-settles, join-bounded,
  join-enters-as-learner, joins-as-asked, join-refusals-explained, wish-answered, suspicion-refuted,
  finished-requests-end, successes-are-kept, searching-stops, contacts-are-shared, hints-are-followed,
  proposals-are-not-repeated, refused-entries-are-known, voters-are-marked, timers-meet-deadlines,
  notes-match-the-state, controller-notes-match-the-state, world-fidelity
  ]
