# yaml-language-server: $schema=../schema/scenario.schema.json
# A blank node sees only the second cluster, whose leader reserves it and crashes. While the reservation lasts, the
# node finds the first cluster, which tries to add it too.
# npm run sim -- --scenario ./scenarios/regressions/reserved-twice.yaml --seed 1 --mutant join-not-reserved
name: reserved-twice
summary: one cluster reserves a blank node and crashes, and another cluster asks that node to join
system: controllers
cluster:
  nodes: 1
  spares: 2
  config:
    discovery: { retry: { min: 500ms, max: 1s } }
    controller: { join: { reservationTime: 60s } }
network: { latency: 10ms }
workload: { clients: 0 }
duration: 45s
recovery: 0s
faults:
  - { at: 1s, partition: [[ctrl1], [ctrl2, ctrl3]], for: 19s }
  - { at: 2s, start: ctrl2 }
  - { at: 3s, init: ctrl2 }
  - { at: 14s, crash: ctrl2, afterSend: { message: join-reserve } }
  - { at: 15s, start: ctrl3 }
  - { at: 35s, join: { node: ctrl3, via: ctrl1 } }
properties: [join-atomic]
