# yaml-language-server: $schema=schema/scenario.schema.json
name: slow-network
summary: messages take 0.5 s to 1.5 s each, nothing is lost and no node fails; no controller may be considered offline
requirements: [C4, S1.3, S1.5]
system: controllers
cluster:
  nodes: 3..7
  config:
    raft: { electionTimeout: 18s, heartbeatTimeout: 12s, heartbeatInterval: 1s }
    controller:
      heartbeat:
        base_timeout: 2s
        dynamic_adjustment: true
      state_sync_interval: 5s
network: { latency: 500ms..1500ms }
clocks: { drift: 0ppm..500ppm }
workload: { clients: 2, rate: 1/s }
duration: 5m
properties: all
# prettier-ignore
exercise: [
  nobody-offline-when-slow, active-sync, status-audit, one-leader-per-term, lease-covered, state-digest,
  acknowledged-is-durable, leader-returns, leader-stays, answered, world-fidelity
  ]
