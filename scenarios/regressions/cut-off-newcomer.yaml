# yaml-language-server: $schema=../schema/scenario.schema.json
# A node was isolated right after it had agreed to join. The leader had never heard from it as a member, and evicted it
# at the next check instead of after the eviction timeout.
# npm run sim -- --scenario ./scenarios/regressions/cut-off-newcomer.yaml --seed 1 --mutant eviction-of-newcomers
name: cut-off-newcomer
summary: a new member is cut off before the leader hears it as a member, and must not be evicted before its time
system: controllers
cluster: { nodes: 3, spares: 1, config: { eviction: { after: 10s } } }
network: { order: fifo }
workload: { clients: 0, rate: 0/s }
duration: 40s
recovery: 0s
faults:
  - { at: 15s, start: ctrl4 }
  - { at: 15.001s, isolate: ctrl4, for: 20s, afterSend: { message: join-bound, n: 1 } }
properties: [eviction-keeps-quorum]
