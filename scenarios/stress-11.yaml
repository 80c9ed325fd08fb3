# yaml-language-server: $schema=schema/scenario.schema.json
name: stress-11
summary: seven voters and four that join as learners, under load, while some crash, pause and are cut off; every list agrees within 3 s
requirements: [C3, C4, S0.3, S1.1, S1.2, S1.3, S1.4, S1.5, S1.6, S1.7]
system: controllers
cluster:
  nodes: 7
  spares: 4
  config:
    controller:
      heartbeat:
        base_timeout: 2s
        dynamic_adjustment: true
      state_sync_interval: 5s
network: { latency: 50ms..200ms }
# A client sends one request at a time, so this load needs many, which wait out the faults.
workload: { clients: 50, rate: 30/s, bursts: 5%, patience: 3m, queue: 200 }
objectives: { measures: { requestsSent: { share: 99% } } }
chaos:
  every: 8s..20s
  lasts: 5s..15s
  kinds: { isolate: 3, partition: 2, cut: 2, flap: 1, crash: 3, pause: 2 }
  atLeader: 30%
duration: 3m
faults:
  - { at: 8s, start: ctrl8 }
  - { at: 10s, join: { node: ctrl8, as: learner } }
  - { at: 10s, start: ctrl9 }
  - { at: 12s, join: { node: ctrl9, as: learner } }
  - { at: 12s, start: ctrl10 }
  - { at: 14s, join: { node: ctrl10, as: learner } }
  - { at: 14s, start: ctrl11 }
  - { at: 16s, join: { node: ctrl11, as: learner } }
properties: all
# prettier-ignore
exercise: [
  converges-in-3s, record-converges, dynamic-threshold, active-sync, status-audit, one-leader-per-term,
  one-answer-200, lease-covered, state-digest, acknowledged-is-durable, leader-returns, recovers,
  world-fidelity
  ]
