# yaml-language-server: $schema=schema/scenario.schema.json
name: partial-partition
summary: the mesh of the controllers thins out to a ring or a bridge, or works one way only; every list follows within 3 s
requirements: [C3, C4, S1.1, S1.2, S1.3, S1.4, S1.5, S1.6, S1.7]
system: controllers
cluster:
  nodes: 4..7
  config:
    raft: { electionTimeout: 2200ms..5s, heartbeatTimeout: 1s..3s }
    controller:
      heartbeat:
        base_timeout: 2s
        dynamic_adjustment: true
      state_sync_interval: 5s
network: { latency: 50ms..200ms }
workload: { clients: 2, rate: 1/s }
chaos:
  every: 8s..25s
  lasts: 5s..20s
  kinds: { partition: 4, cut: 3 }
  partitions: { ring: 2, bridge: 2, oneWay: 3 }
  atLeader: 60%
duration: 5m
properties: all
# prettier-ignore
exercise: [
  converges-in-3s, record-converges, dynamic-threshold, active-sync, newest-word,
  status-audit, audit-reasons, one-leader-per-term, one-answer-200, lease-covered, vote-guard,
  state-digest, acknowledged-is-durable, leader-returns, leader-stays, recovers, partition-healed,
  leader-changed, world-fidelity
  ]
