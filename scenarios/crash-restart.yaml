# yaml-language-server: $schema=schema/scenario.schema.json
name: crash-restart
summary: nodes crash at any moment, also between two effects, lose what was not saved, and restart
requirements: [C4, S0.7]
cluster:
  nodes: 3..5
  config:
    {
      raft:
        { electionTimeout: 1s..3s, heartbeatTimeout: 1s..3s, snapshotThreshold: 1..50, trailingLogs: 0..20 },
    }
network: { latency: 1ms..50ms }
disk: { latency: 0ms..20ms }
workload: { clients: 3, rate: 10/s, keys: 3 }
chaos:
  every: 1s..15s
  lasts: 100ms..15s
  kinds: { crash: 6, diskSlow: 2, diskFull: 1, figure8: 1 }
  atLeader: 50%
  armed: 60%
duration: 5m
properties: all
# prettier-ignore
exercise: [
  one-leader-per-term, vote-sound, elected-by-majority, log-matching, match-index-sound,
  leader-completeness, state-machine-safety, durable-quorum, commit-own-term, state-digest,
  term-vote-monotonic, durable-before-send, snapshot-fold, lease-covered, vote-guard, leader-returns,
  leader-stays, recovers, acknowledged-is-durable, exactly-once, read-index-sound, read-your-writes,
  linearizable, answered, leader-changed, leader-fell, restarted-with-disk, snapshot-installed,
  outcome-unknown, world-fidelity
  ]
