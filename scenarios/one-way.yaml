# yaml-language-server: $schema=schema/scenario.schema.json
name: one-way
summary: links work in one direction only, delay messages, or lose most of them
requirements: [C3, C4, S0.7]
cluster:
  nodes: 3..5
  config: { raft: { electionTimeout: 1s..3s, heartbeatTimeout: 1s..3s } }
network: { latency: 1ms..50ms }
workload: { clients: 3, rate: 5/s, keys: 3 }
chaos:
  every: 1s..20s
  lasts: 500ms..20s
  kinds: { partition: 3, cut: 4, clog: 2, lossy: 1, slow: 1 }
  partitions: { oneWay: 1 }
  atLeader: 60%
duration: 5m
properties: all
# prettier-ignore
exercise: [
  one-leader-per-term, vote-sound, elected-by-majority, log-matching, match-index-sound,
  leader-completeness, state-machine-safety, durable-quorum, commit-own-term, state-digest, one-answer-200,
  lease-covered, vote-guard, leader-returns, leader-stays, recovers, acknowledged-is-durable, exactly-once,
  read-index-sound, read-your-writes, linearizable, answered, leader-changed, leader-fell,
  partition-healed, world-fidelity
  ]
