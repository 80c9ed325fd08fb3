# yaml-language-server: $schema=schema/scenario.schema.json
name: calm
summary: no faults at all; one leader is elected and stays, terms do not grow, every operation is answered
requirements: [C4, S0.7]
cluster:
  nodes: 1..7
  config:
    raft:
      electionTimeout: 500ms..5s
      heartbeatTimeout: 500ms..3s
      maxAppendEntries: 1..64
      snapshotThreshold: 1..100
      trailingLogs: 0..50
network: { latency: 1ms..20ms }
clocks: { drift: 0ppm..500ppm }
workload: { clients: 1..4, rate: 1/s..20/s, idle: 5s..20s }
duration: 3m
recovery: 30s
properties: all
# prettier-ignore
exercise: [
  one-leader-per-term, vote-sound, log-matching, state-machine-safety, state-digest, snapshot-fold,
  lease-covered, leader-returns, leader-stays, acknowledged-is-durable, read-index-sound, read-your-writes,
  linearizable, answered, log-compacted, read-by-lease, world-fidelity
  ]
