name: missing-taken-for-removed
summary: a known bug
seed: 32
cluster: { nodes: 4, spares: 1, config: { raft: { electionTimeout: 1.627399s, heartbeatTimeout: 968.109ms, maxAppendEntries: 6, snapshotThreshold: 12, trailingLogs: 4 } } }
network: { latency: 1ms..40ms }
disk: { latency: 0s..10ms }
workload: { clients: 0, rate: 0/s, keys: 3, attemptTimeout: 1.627399s, backoff: 50ms..200ms }
duration: 21.498334s
recovery: 0s
faults:
  - { at: 0s, crash: "@leader", for: 313.993ms }
  - { at: 4.435665s, demote: ctrl2, by: operator }
  - { at: 5.583752s, isolate: ctrl4, for: 14.35629s }
  - { at: 6.698307s, isolate: "@leader", for: 9.540477s }
  - { at: 7.425301s, crash: ctrl4, for: 30.7ms }
  - { at: 8.330718s, crash: ctrl1, for: 111.623ms }
  - { at: 12.707427s, crash: ctrl1, for: 235.351ms }
  - { at: 17.182666s, start: ctrl5 }
  - { at: 17.974062s, join: { node: ctrl5 }, by: operator }
  - { at: 18.847721s, join: { node: ctrl5, as: learner }, by: operator }
  - { at: 19.06021s, remove: ctrl2, by: operator }
  - { at: 19.104913s, crash: "@leader", for: 3.190206s }
  - { at: 19.904458s, join: { node: ctrl2, as: learner }, by: operator }
  - { at: 20.02423s, isolate: ctrl2, clients: true, for: 1.332072s }
  - { at: 20.251958s, demote: ctrl5, by: operator }
requests: []
properties: [ removal-is-final ]
