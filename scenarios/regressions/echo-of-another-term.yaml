# yaml-language-server: $schema=../schema/scenario.schema.json
# The rejection of an append from an earlier term echoed that append's round number. By then, its sender was the leader
# of the rejecting node's term, in which round numbers restart. It mistook the high number for a response from a quorum,
# and confirmed a read while another node was already the leader.
# npm run sim -- --scenario ./scenarios/regressions/echo-of-another-term.yaml --seed 2 --mutant refusal-echoes-round
name: echo-of-another-term
summary: an append of ctrl1 arrives two terms later, when ctrl1 leads again, and its refusal confirms a read
seed: 2
cluster: { nodes: 3 }
network: { latency: 5ms }
workload: { clients: 1, rate: 0/s }
duration: 19s
recovery: 0s
faults:
  - { at: 3s, transfer: { to: ctrl1 } }
  - { at: 8.062614s, slow: { link: { from: ctrl1, to: ctrl3 }, latency: 10s, for: 1us } }
  - { at: 10s, transfer: { to: ctrl2 } }
  - { at: 15s, transfer: { to: ctrl1 } }
  - { at: 18s, slow: { link: { from: ctrl2, to: ctrl1 }, latency: 5s } }
  - { at: 18.5s, transfer: { to: ctrl2 } }
requests:
  - { at: 8.019679s, client: client1, put: { key: 0, value: 3000093 } }
  - { at: 18.57s, client: client1, get: { key: 0 } }
properties: [read-index-sound]
