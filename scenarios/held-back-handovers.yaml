# yaml-language-server: $schema=schema/scenario.schema.json
name: held-back-handovers
summary: leaders transfer leadership again and again while links delay messages, so that TimeoutNow arrives when another node leads
requirements: [C4, S0.7, S3.5]
cluster:
  nodes: 3..5
  config:
    raft: { electionTimeout: 500ms..1s, heartbeatTimeout: 500ms..1s, clockDriftBound: 20000ppm, reads: lease }
network: { latency: 1ms..50ms }
workload: { clients: 2, rate: 5/s, keys: 3 }
chaos:
  every: 300ms..2s
  lasts: 500ms..6s
  kinds: { transfer: 6, clog: 6, pause: 3 }
  atLeader: 60%
duration: 2m
properties: all
# prettier-ignore
exercise: [
  one-leader-per-term, vote-sound, elected-by-majority, role-transitions, waits-after-vote,
  leader-completeness, state-machine-safety, one-answer-200, lease-covered, lease-sound, vote-guard,
  transfer-ends, leader-returns, recovers, linearizable, leader-changed, transfer-done, transfer-failed,
  read-by-lease, world-fidelity
  ]
