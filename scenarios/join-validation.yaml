# yaml-language-server: $schema=schema/scenario.schema.json
name: join-validation
summary: any controller is asked to join blank, initialised, removed and unreachable nodes, while leader, joining node and network fail at every step
requirements: [C4, S0.3, S0.4, S2.1, S2.2, S2.3, S2.4, S2.5, S2.6, S2.7, S2.8]
system: controllers
cluster:
  nodes: 3..5
  spares: 2..3
  config:
    raft:
      electionTimeout: 1s..2s
      heartbeatTimeout: 1s..2s
      snapshotThreshold: 5..100
      trailingLogs: 0..20
    controller:
      join: { timeout: 5s..30s, stepTimeout: 1s..5s, bindTimeout: 4s..15s, reservationTime: 15s..60s }
network: { latency: 10ms..100ms }
workload: { clients: 1, rate: 1/s }
duration: 4m
recovery: 2m
chaos:
  every: 3s..15s
  lasts: 500ms..40s
  kinds: { joinTrial: 12, isolate: 1, partition: 1, crash: 1, pause: 1, promote: 1, demote: 1, transfer: 1 }
  atLeader: 40%
# prettier-ignore
exercise: [
  join-order, join-rejects-initialised, join-rejects-unreachable, join-rejects-misfits, join-atomic,
  join-settles, join-bounded, join-enters-as-learner, join-refusals-explained, wish-is-committed,
  wish-is-visible, transfer-moves-leadership, suffrage-is-asked-for, refused-wish-changes-nothing,
  wish-answered, one-cluster-id, promoted-when-caught-up, removal-is-final, state-digest,
  configuration-changed, learner-promoted, member-removed, changes-raced, join-interrupted-at-network,
  join-interrupted-at-state, join-interrupted-at-binding, suspicion-refuted
  ]
