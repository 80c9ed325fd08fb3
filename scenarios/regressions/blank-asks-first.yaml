# yaml-language-server: $schema=../schema/scenario.schema.json
# A node that had lost its disk sent a join request to a new leader, and the request did not identify the disk. The
# leader counted it as a sign of life from the former member, and evicted that member one eviction timeout too late.
# npm run sim -- --scenario ./scenarios/regressions/blank-asks-first.yaml --seed 18 --mutant join-request-names-no-disk
name: blank-asks-first
summary: a member loses its disk, and the next leader first hears from the node when it asks to join
seed: 18
system: controllers
cluster:
  nodes: 5
  config: { raft: { electionTimeout: 1s, heartbeatTimeout: 1s }, eviction: { after: 10s } }
network: { order: fifo }
workload: { clients: 0, rate: 0/s }
duration: 30s
recovery: 0s
faults:
  - { at: 5s, diskWipe: { node: ctrl4, for: 1s } }
  - { at: 7s, isolate: ctrl4, for: 10s }
  - { at: 7.5s, crash: '@leader', for: 1s }
properties: [evicts]
