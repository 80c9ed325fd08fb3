# yaml-language-server: $schema=../schema/scenario.schema.json
# One of three voters has lost its disk, and an operator removes a different one. The change needed both remaining
# voters, one of which was gone, and so did any change that could undo it.
# npm run sim -- --scenario ./scenarios/regressions/wrong-one-removed.yaml --seed 1 --mutant removal-leaves-no-quorum
name: wrong-one-removed
summary: an operator removes a healthy voter while another one has lost its disk
cluster: { nodes: 3 }
network: { latency: 1ms..5ms }
workload: { clients: 2, rate: 2/s }
duration: 20s
faults:
  - { at: 5s, transfer: { to: ctrl1 } }
  - { at: 8s, diskWipe: { node: ctrl3, for: 1s } }
  - { at: 12s, remove: ctrl2 }
properties: [serves]
