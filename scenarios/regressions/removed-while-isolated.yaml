# The removed member requests votes when it returns. That must not depose the leader.
# npm run sim -- --scenario ./scenarios/regressions/removed-while-isolated.yaml --seed 1 --mutant removed-server-disrupts
name: removed-while-isolated
summary: a member is removed while it is isolated, and returns to a cluster with a steady leader
cluster: { nodes: 4, config: { raft: { electionTimeout: 1s, heartbeatTimeout: 1s } } }
network: { latency: 1ms..40ms }
workload: { clients: 0 }
duration: 60s
faults:
  - { at: 10s, isolate: ctrl4, for: 30s }
  - { at: 15s, remove: ctrl4 }
properties: [leader-stays]
