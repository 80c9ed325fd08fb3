name: retried-join-not-marked
summary: a known bug
seed: 5
system: controllers
cluster: { nodes: 3, spares: 1, config: { raft: { electionTimeout: 1s, heartbeatTimeout: 1.65s } } }
network: { latency: 50ms }
disk: { latency: 0s, groupCommit: true }
workload: { clients: 0, rate: 0/s }
duration: 50s
recovery: 0s
faults:
  - { at: 20s, crash: "@leader", afterSend: { message: join-check, n: 1 } }
  - { at: 27.4s, start: ctrl4 }
  - { at: 30s, transfer: { to: ctrl1 }, by: operator }
properties: [ proposed-joins-are-known ]
