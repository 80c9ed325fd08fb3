# yaml-language-server: $schema=../schema/scenario.schema.json
# The leader knew a preferred controller before that became a voter. Its promotion did not make the leader check again, so
# leadership was never transferred to it.
# npm run sim -- --scenario ./scenarios/regressions/preferred-newcomer.yaml --seed 3 --mutant preferred-overlooks-newcomers
name: preferred-newcomer
summary: a preferred controller loses its disk, is removed, and joins again while another one leads
seed: 3
system: controllers
cluster: { nodes: 3, preferredLeaders: 1 }
network: { latency: 5ms..20ms }
disk: { latency: 0s }
workload: { clients: 1, rate: 0/s }
duration: 70s
recovery: 0s
faults:
  - { at: 0s, diskWipe: { node: ctrl3, for: 37s } }
  - { at: 30s, remove: ctrl3, by: operator }
properties: [preferred-leads]
