# yaml-language-server: $schema=schema/scenario.schema.json
name: single-leader
summary: the leader is isolated, stalled, crashed or asked to transfer leadership, again and again; there is never a second leader
requirements: [C4, S0.7, S3.5]
cluster:
  nodes: 3..5
  config:
    raft:
      electionTimeout: 1s..2s
      heartbeatTimeout: 800ms..2s
      clockDriftBound: 20000ppm
      reads: lease
network: { latency: 1ms..50ms }
clocks: { drift: 20000ppm }
workload: { clients: 3, rate: 10/s, keys: 3 }
chaos:
  every: 1s..15s
  lasts: 200ms..12s
  kinds: { isolate: 4, partition: 2, cut: 2, slow: 1, crash: 3, pause: 4, drift: 1, transfer: 3, figure8: 2 }
  atLeader: 80%
duration: 5m
properties: all
# prettier-ignore
exercise: [
  one-leader-per-term, vote-sound, elected-by-majority, log-matching, match-index-sound,
  leader-completeness, state-machine-safety, durable-quorum, commit-own-term, state-digest, one-answer-200,
  lease-covered, lease-sound, vote-guard, transfer-ends, leader-returns, leader-stays, recovers,
  read-index-sound, leader-changed, leader-fell, transfer-done, transfer-failed, read-by-lease,
  restarted-with-disk, world-fidelity
  ]
