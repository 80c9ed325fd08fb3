# yaml-language-server: $schema=./node_modules/lockstep/scenarios/schema/scenario.schema.json
name: cut-off-and-back
summary: one node is cut off and returns, the leader crashes, and the cluster recovers
requirements: [C3, C4]
cluster:
  nodes: 5
  config: { raft: { electionTimeout: 2.5s, heartbeatTimeout: 1s, reads: read-index } }
network: { latency: 50ms..200ms, loss: 1% }
disk: { latency: 0ms..10ms }
clocks: { drift: 500ppm }
workload: { clients: 3, rate: 5/s }
duration: 2m
recovery: 60s
faults:
  - { at: 20s, isolate: ctrl3 }
  - { at: 50s, heal: all }
  - { at: 70s, crash: '@leader', for: 8s }
chaos: { every: 5s..40s, kinds: { isolate: 2, partition: 1, crash: 1 } }
properties: all
exercise: [leader-returns, leader-fell]
