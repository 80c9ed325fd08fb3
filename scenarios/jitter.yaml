# yaml-language-server: $schema=schema/scenario.schema.json
name: jitter
summary: messages take 50 ms to 200 ms each and overtake each other, with OpenZiti's own timeouts
requirements: [C3, S0.7]
cluster: { nodes: 3..5 }
network: { latency: 50ms..200ms, order: any }
clocks: { drift: 0ppm..500ppm }
workload: { clients: 3, rate: 5/s..20/s }
chaos:
  every: 5s..30s
  lasts: 1s..15s
  kinds: { slow: 3, crash: 1, transfer: 1 }
  atLeader: 50%
duration: 5m
properties: all
# prettier-ignore
exercise: [
  one-leader-per-term, vote-sound, elected-by-majority, log-matching, match-index-sound,
  leader-completeness, state-machine-safety, durable-quorum, commit-own-term, state-digest, one-answer-200,
  lease-covered, vote-guard, leader-returns, leader-stays, acknowledged-is-durable, exactly-once,
  read-index-sound, read-your-writes, linearizable, answered, leader-changed, leader-fell,
  election-contested, world-fidelity
  ]
