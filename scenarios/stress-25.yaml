# yaml-language-server: $schema=schema/scenario.schema.json
name: stress-25
summary: seven controllers, and eighteen more that start and join, under load, while some crash, pause and are cut off; every list agrees within 3 s
requirements: [C3, C4, S0.3, S1.1, S1.2, S1.3, S1.4, S1.5, S1.6, S1.7]
system: controllers
cluster:
  nodes: 7
  spares: 18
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
duration: 2m
faults:
  - { at: 8s, start: ctrl8 }
  - { at: 10s, start: ctrl9 }
  - { at: 12s, start: ctrl10 }
  - { at: 14s, start: ctrl11 }
  - { at: 16s, start: ctrl12 }
  - { at: 18s, start: ctrl13 }
  - { at: 20s, start: ctrl14 }
  - { at: 22s, start: ctrl15 }
  - { at: 24s, start: ctrl16 }
  - { at: 26s, start: ctrl17 }
  - { at: 28s, start: ctrl18 }
  - { at: 30s, start: ctrl19 }
  - { at: 32s, start: ctrl20 }
  - { at: 34s, start: ctrl21 }
  - { at: 36s, start: ctrl22 }
  - { at: 38s, start: ctrl23 }
  - { at: 40s, start: ctrl24 }
  - { at: 42s, start: ctrl25 }
properties: all
# With more than nine voters, leader-returns is not checked: elections can take longer than its bounds allow.
# prettier-ignore
exercise: [
  converges-in-3s, learner-promoted, record-converges, dynamic-threshold, active-sync, status-audit,
  one-leader-per-term, one-answer-200, lease-covered, state-digest, acknowledged-is-durable,
  world-fidelity
  ]
