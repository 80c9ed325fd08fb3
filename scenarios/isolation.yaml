# yaml-language-server: $schema=schema/scenario.schema.json
name: isolation
summary: single nodes are cut off from the others and return; clients can still reach the isolated node
requirements: [C3, C4, S0.7, S1.5]
cluster:
  nodes: 3..5
  config:
    {
      raft:
        { electionTimeout: 1s..5s, heartbeatTimeout: 1s..3s, snapshotThreshold: 5..100, trailingLogs: 0..20 },
    }
network: { latency: 1ms..50ms }
workload: { clients: 3, rate: 5/s, keys: 3 }
chaos:
  every: 2s..25s
  lasts: 500ms..20s
  kinds: { isolate: 4, figure8: 1 }
  atLeader: 60%
duration: 5m
properties: all
# prettier-ignore
exercise: [
  one-leader-per-term, vote-sound, elected-by-majority, log-matching, match-index-sound,
  leader-completeness, state-machine-safety, durable-quorum, commit-own-term, state-digest, one-answer-200,
  lease-covered, vote-guard, truncation-discipline, leader-returns, leader-stays, leader-steps-down,
  recovers, acknowledged-is-durable, exactly-once, read-index-sound, read-your-writes, linearizable,
  answered, leader-changed, leader-fell, partition-healed, log-truncated, snapshot-installed,
  world-fidelity
  ]
