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
  one-leader-per-term, converges-in-3s, warns-when-leaderless, join-rejects-initialised,
  one-answer-200, lease-covered, vote-guard, leader-stays, leader-forgotten, leader-steps-down, vote-sound,
  elected-by-majority, term-vote-monotonic, votes-for-up-to-date, waits-after-vote, counts-only-members,
  leader-belief, log-matching, terms-monotone-along-log, leader-append-only, match-index-sound,
  match-monotonic, index-order, bounded-windows, bounded-resends, leader-completeness, state-machine-safety,
  durable-quorum, commit-own-term, commit-applied-monotonic, configuration-discipline,
  vote-kept-until-committed, lease-sound, answers-its-leader, message-term, durable-before-send, state-digest,
  snapshot-fold, snapshot-configuration, acknowledged-is-durable, refused-has-no-effect, read-index-sound,
  reads-by-lease, reads-return-the-state, role-transitions, follows-later-terms, terms-rise-for-a-reason,
  contact-is-with-the-leader, steps-down-for-a-reason, pre-vote-changes-nothing, votes-are-answered,
  stands-when-leader-is-silent, campaigns-only-as-voter, candidacy-starts-alone, votes-count-once,
  leadership-starts-afresh, appends-are-answered, appends-take-effect, snapshots-take-effect,
  responses-count-as-sent, appends-tell-the-truth, entries-leave-at-once, refusals-move-back,
  heartbeats-reach-every-member, compacts-as-configured, reads-wait-for-a-new-round, refuses-for-a-reason,
  timers-keep-running, timers-as-configured, suspects-get-time, suspects-only-the-silent, the-dead-are-probed,
  newer-rumours-win, probes-are-passed-on, blank-ignores-raft, beats-reach-every-peer, echoes-prove-life,
  peers-are-the-members, word-goes-with-its-leader, differences-are-proposed, questions-are-answered,
  asks-are-redirected, late-answers-change-nothing, tickets-are-new, proposed-joins-are-known,
  unfinished-joins-come-first, seeds-are-remembered, repairs-when-warned, controller-timers-keep-running,
  deadlines-as-configured, promoted-when-caught-up, answered, read-your-writes, linearizable, serves,
  leader-changed, leader-fell, candidacy-repeated, partition-healed, snapshot-installed,
  configuration-changed, learner-promoted, read-by-lease, record-converges, dynamic-threshold, active-sync,
  status-audit, audit-reasons, one-cluster-id, founding-agrees, gossip-decides-nothing, searches-in-order,
  removed-for-a-reason, rearms, time-since-leader, never-warns-early, never-warns-under-a-leader, warns-once,
  episode-history, endpoint-exact, membership-events, leadership-events, events-are-changes, listed-members,
  peer-events, leader-events, mode-events, listed-fields, join-order, join-rejects-unreachable,
  join-rejects-misfits, join-atomic, join-settles, join-bounded, join-enters-as-learner, joins-as-asked,
  join-refusals-explained, wish-answered, suspicion-refuted, leaderless-warning-over, world-fidelity
  ]
