# yaml-language-server: $schema=../schema/scenario.schema.json
# An isolation ends with the faults, and the cluster looks settled at once. But the leader's lease expires before its next
# heartbeat is acknowledged, so a transfer that began then would fail.
# npm run sim -- --scenario ./scenarios/false-alarms/lease-ends-after-faults.yaml --seed 4
name: lease-ends-after-faults
summary: a leader loses its lease just after the last fault has ended
system: controllers
cluster:
  nodes: 2
  config:
    raft: { electionTimeout: 2.1s, heartbeatTimeout: 700ms }
network: { latency: 190ms..200ms }
workload: { clients: 1, rate: 0/s }
duration: 20s
recovery: 0s
acceptance: [transfer]
faults:
  - { at: 19.8s, isolate: ctrl2, for: 200ms }
properties: [accepts-work]
