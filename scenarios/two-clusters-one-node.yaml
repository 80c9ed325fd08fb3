# yaml-language-server: $schema=schema/scenario.schema.json
name: two-clusters-one-node
summary: two clusters try to add the same blank nodes, while leaders, joining nodes and links fail; no node is ever bound to both
requirements: [S2.5, S2.8]
system: controllers
cluster:
  nodes: 3
  spares: 5
  config:
    raft:
      electionTimeout: 1s..2s
      heartbeatTimeout: 1s..2s
    controller:
      join: { timeout: 5s..30s, stepTimeout: 1s..5s, bindTimeout: 4s..15s, reservationTime: 15s..60s }
network: { latency: 10ms..100ms }
workload: { clients: 0 }
duration: 4m
recovery: 2m
faults:
  # The operator bootstraps a second cluster behind a partition, and another node joins it by itself.
  - { at: 5s, partition: [[ctrl1, ctrl2, ctrl3], [ctrl4, ctrl5]], for: 25s }
  - { at: 6s, start: ctrl4 }
  - { at: 8s, init: ctrl4 }
  - { at: 9s, start: ctrl5 }
  # Each cluster reserves a node and loses contact with it; then the other cluster asks it to join.
  - { at: 31s, crash: ctrl4, afterSend: { message: join-reserve }, for: 40s }
  - { at: 32s, start: ctrl6 }
  - { at: 32s, join: { node: ctrl6, via: ctrl4 } }
  - { at: 33s, join: { node: ctrl6, via: ctrl1 } }
  - { at: 36s, join: { node: ctrl6, via: ctrl2 } }
  - { at: 60s, start: ctrl7 }
  - { at: 60s, join: { node: ctrl7, via: ctrl1 } }
  - { at: 60s, join: { node: ctrl7, via: ctrl5 } }
chaos:
  every: 4s..15s
  lasts: 500ms..30s
  kinds: { joinTrial: 12, isolate: 1, partition: 1, cut: 1, crash: 1, pause: 1 }
  atLeader: 40%
# prettier-ignore
exercise: [
  documented, join-order, join-rejects-unreachable, join-rejects-misfits, join-atomic, join-settles,
  join-bounded, join-enters-as-learner, join-refusals-explained, rival-cluster-met, one-cluster-id,
  log-matching, wish-is-committed, recovers, not warns-when-leaderless
  ]
