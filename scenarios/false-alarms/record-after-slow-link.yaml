# yaml-language-server: $schema=../schema/scenario.schema.json
# Heartbeats that were delayed for seconds raise the leader's timeout for their sender, which has crashed meanwhile. The
# leader sees it go offline after more than 3 s, and cannot record that any earlier.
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
