# yaml-language-server: $schema=schema/scenario.schema.json
name: replacement-in-place
summary: an orchestrator removes each of three nodes in turn, wipes it and lets it join again under its old name, while clients write
requirements: [S0.3, S0.4, S0.6, S0.8]
system: controllers
cluster: { nodes: 3, spares: 0 }
network: { latency: 50ms..200ms }
clocks: { drift: 0ppm..500ppm }
workload: { clients: 2, rate: 4/s }
duration: 4m
faults:
  - { at: 20s, remove: ctrl1, by: operator }
  - { at: 35s, diskWipe: { node: ctrl1, for: 3s } }
  - { at: 40s, join: { node: ctrl1 }, by: operator }
  - { at: 80s, remove: ctrl2, by: operator }
  - { at: 95s, diskWipe: { node: ctrl2, for: 3s } }
  - { at: 100s, join: { node: ctrl2 }, by: operator }
  - { at: 140s, remove: ctrl3, by: operator }
  - { at: 155s, diskWipe: { node: ctrl3, for: 3s } }
  - { at: 160s, join: { node: ctrl3 }, by: operator }
properties: all
# prettier-ignore
exercise: [
  replacement-without-downtime, removed-for-a-reason, removal-is-final, acknowledged-is-durable,
  one-leader-per-term, lease-covered, durable-quorum, state-digest, converges-in-3s, configuration-changed,
  learner-promoted, member-removed, leader-changed, world-fidelity
  ]
