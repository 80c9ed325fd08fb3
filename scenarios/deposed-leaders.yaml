# yaml-language-server: $schema=schema/scenario.schema.json
name: deposed-leaders
summary: one leader after the other is cut off just after it has appended something, and comes back with it
requirements: [C2, C3]
cluster:
  nodes: 3..5
  config:
    raft:
      {
        electionTimeout: 200ms..500ms,
        heartbeatTimeout: 200ms..500ms,
        maxAppendEntries: 1,
        maxInflight: 1..3,
      }
network: { latency: 1ms..20ms }
workload: { clients: 1..2, rate: 1/s, keys: 2 }
duration: 30s
chaos:
  every: 500ms..2s
  lasts: 100ms..3s
  kinds: { ambush: 1 }
properties: all
# prettier-ignore
exercise: [
  one-leader-per-term, log-matching, leader-completeness, state-machine-safety, commit-own-term,
  durable-quorum, votes-for-up-to-date, truncation-discipline, leader-returns, recovers,
  acknowledged-is-durable, leader-changed, leader-fell, election-contested, partition-healed,
  log-truncated, world-fidelity
  ]
