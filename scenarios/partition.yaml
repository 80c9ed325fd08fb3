# yaml-language-server: $schema=schema/scenario.schema.json
name: partition
summary: the cluster splits into halves, loses a minority, or is connected by a bridge node or a ring only, and heals
requirements: [C3, C4, S0.7]
cluster:
  nodes: 3..7
  config:
    {
      raft:
        { electionTimeout: 1s..3s, heartbeatTimeout: 1s..3s, snapshotThreshold: 5..100, trailingLogs: 0..20 },
    }
network: { latency: 1ms..50ms }
workload: { clients: 3, rate: 5/s, keys: 3 }
chaos:
  every: 2s..25s
  lasts: 500ms..20s
  kinds: { partition: 4, flap: 1 }
  partitions: { halves: 3, minority: 3, bridge: 2, ring: 2 }
duration: 5m
properties: all
# prettier-ignore
exercise: [
  one-leader-per-term, vote-sound, elected-by-majority, log-matching, match-index-sound,
  leader-completeness, state-machine-safety, durable-quorum, commit-own-term, state-digest, one-answer-200,
  lease-covered, vote-guard, truncation-discipline, leader-returns, leader-stays, recovers,
  acknowledged-is-durable, exactly-once, read-index-sound, read-your-writes, linearizable, answered,
  leader-changed, leader-fell, partition-healed, log-truncated, snapshot-installed, world-fidelity
  ]
