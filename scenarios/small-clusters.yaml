# yaml-language-server: $schema=schema/scenario.schema.json
name: small-clusters
summary: one or two voters with learners; they restart in the middle of saves, and learners become voters while the leader fails
requirements: [C2, C4, S0.4]
cluster:
  nodes: 1..2
  spares: 1..2
  config:
    raft: { electionTimeout: 100ms..200ms, heartbeatTimeout: 100ms..200ms }
network: { latency: 1ms..5ms }
disk: { latency: 1ms..5ms }
workload: { clients: 2, rate: 10/s, keys: 2 }
chaos:
  every: 1s..5s
  lasts: 20ms..4s
  kinds: { join: 3, promote: 3, demote: 2, crash: 3, isolate: 1 }
  atLeader: 70%
  armed: 50%
duration: 60s
properties: all
# prettier-ignore
exercise: [
  one-leader-per-term, vote-sound, elected-by-majority, message-term, durable-before-send,
  leader-completeness, state-machine-safety, durable-quorum, configuration-discipline,
  promoted-when-caught-up, leader-returns, recovers, acknowledged-is-durable, linearizable, answered,
  leader-changed, configuration-changed, learner-promoted, restarted-with-disk, world-fidelity
  ]
