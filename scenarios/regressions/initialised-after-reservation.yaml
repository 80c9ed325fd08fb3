# yaml-language-server: $schema=../schema/scenario.schema.json
# The leader cannot know that the reserved node now leads a cluster of its own. It adds the node, and must remove it again.
# npm run sim -- --scenario ./scenarios/regressions/initialised-after-reservation.yaml --seed 1 --mutant initialised-node-bound
name: initialised-after-reservation
summary: a reserved node loses its disk and is initialised, while the leader adds it
system: controllers
cluster: { nodes: 2 }
network: { latency: 100ms }
disk: { latency: 0s, groupCommit: true }
workload: { clients: 0, rate: 0/s }
duration: 40s
recovery: 0s
faults:
  - { at: 5s, after: removal-committed, diskWipe: { node: '@follower', for: 1us } }
  - { at: 5s, after: { state: join-reserve, delay: 170ms }, diskWipe: { node: ctrl2, for: 1us } }
  - { at: 5s, after: leader-serving, remove: ctrl2, via: '@leader', by: operator }
  - { at: 5s, after: { state: join-reserve, delay: 200ms }, init: '@peer', by: operator }
properties: [join-rejects-initialised]
