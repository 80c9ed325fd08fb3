# yaml-language-server: $schema=../schema/scenario.schema.json
# Heartbeats that were delayed for seconds arrive together, when their sender has already crashed. They raise the leader's
# timeout for it, so the record has less time to be committed than after an ordinary crash.
# npm run sim -- --scenario ./scenarios/false-alarms/record-after-slow-link.yaml --seed 12
name: record-after-slow-link
summary: a controller crashes just before its delayed heartbeats reach the leader
system: controllers
cluster: { nodes: 3 }
network: { order: fifo }
disk: { latency: 0s }
workload: { clients: 0, rate: 0/s }
duration: 15s
recovery: 0s
faults:
  - { at: 0s, clog: { link: { from: ctrl3, to: ctrl1 }, for: 7.13s } }
  - { at: 7s, crash: ctrl3 }
properties: [record-converges]
