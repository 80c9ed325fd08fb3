name: works-after-isolation
summary: after an isolation of the leader, the cluster takes a new member and survives a crash
system: controllers
cluster: { nodes: 3, spares: 1 }
duration: 30s
faults:
  - { at: 15s, isolate: '@leader' }
acceptance: [serve, join, crashLeader]
