# yaml-language-server: $schema=schema/scenario.schema.json
name: membership
summary: nodes join, leave, are promoted and demoted, and leadership is transferred, while nodes crash and are cut off
requirements: [S0.3, S0.4, S0.7, S0.8]
cluster:
  nodes: 3..5
  spares: 1..2
  config:
    raft:
      electionTimeout: 500ms..2s
      heartbeatTimeout: 500ms..2s
      maxAppendEntries: 1..10
      snapshotThreshold: 2..50
      trailingLogs: 0..10
network: { latency: 1ms..40ms }
workload: { clients: 3, rate: 5/s, keys: 3 }
chaos:
  every: 1s..10s
  lasts: 200ms..15s
  kinds:
    join: 5
    remove: 4
    promote: 2
    demote: 2
    transfer: 3
    isolate: 3
    partition: 2
    crash: 3
    diskWipe: 1
    figure8: 1
  atLeader: 50%
  armed: 30%
duration: 5m
properties: all
# prettier-ignore
exercise: [
  one-leader-per-term, vote-sound, elected-by-majority, log-matching, match-index-sound,
  leader-completeness, state-machine-safety, durable-quorum, commit-own-term, state-digest,
  configuration-discipline, counts-only-members, campaigns-only-as-voter, snapshot-configuration,
  lease-covered, vote-guard, transfer-ends, leader-returns, leader-stays, promoted-when-caught-up,
  removal-is-final, leader-steps-down, recovers, acknowledged-is-durable, exactly-once, read-index-sound,
  read-your-writes, linearizable, answered, configuration-changed, configuration-rolled-back,
  learner-promoted, member-removed, transfer-done, restarted-blank, isolated-leader-asked,
  transfer-interrupted, changes-raced, lease-nearly-over, world-fidelity
  ]
