# yaml-language-server: $schema=schema/scenario.schema.json
name: status-accuracy
summary: the network loses one message in twenty, while controllers crash and are cut off; nearly every list is right all the time
requirements: [C4, S1.5, S1.6]
system: controllers
cluster:
  nodes: 5
  config:
    controller:
      heartbeat:
        base_timeout: 2s
        dynamic_adjustment: true
      state_sync_interval: 5s
network: { latency: 50ms..200ms, loss: 5% }
workload: { clients: 2, rate: 1/s }
chaos:
  every: 8s..20s
  lasts: 5s..15s
  kinds: { isolate: 3, partition: 2, cut: 2, flap: 1, crash: 3, pause: 2 }
  atLeader: 40%
duration: 5m
properties: all
# prettier-ignore
exercise: [
  lists-are-right, dynamic-threshold, active-sync, newest-word, status-audit,
  audit-reasons, one-leader-per-term, one-answer-200, lease-covered, state-digest, acknowledged-is-durable,
  leader-returns, world-fidelity
  ]
