# yaml-language-server: $schema=../schema/scenario.schema.json
# A leader responded from its local state that an operator's request was already fulfilled. It was isolated, and had
# been deposed without knowing it. Only a leader with a valid lease may give that response.
# npm run sim -- --scenario ./scenarios/regressions/deposed-and-sure.yaml --seed 17 --mutant deposed-leader-knows-best
name: deposed-and-sure
summary: an isolated leader answers that it already leads, while another node does
seed: 17
system: controllers
cluster:
  {
    nodes: 3,
    config:
      { raft: { electionTimeout: 1s, heartbeatTimeout: 1s, heartbeatInterval: 900ms, voteGuard: timeout } },
  }
network: { latency: 5ms }
disk: { latency: 0s }
workload: { clients: 1, rate: 0/s }
duration: 17s
recovery: 0s
faults:
  - { at: 3s, transfer: { to: ctrl1 } }
  - { at: 15s, isolate: ctrl1, for: 8s }
  - { at: 16s, transfer: { to: ctrl1 } }
properties: [transfer-moves-leadership]
