name: preference-never-patient
summary: a known bug
seed: 7
system: controllers
cluster: { nodes: 4, preferredLeaders: 2 }
network: { latency: 10ms..100ms }
disk: { latency: 0s..10ms, groupCommit: true }
workload: { clients: 0, rate: 0/s, keys: 2, attemptTimeout: 5s, backoff: 50ms..200ms }
duration: 3m9.913119s
recovery: 0s
faults:
  - { at: 44.757707s, pause: { node: ctrl4, for: 12.609507s } }
  - { at: 51.859771s, transfer: {}, by: operator }
  - { at: 2m24.034427s, isolate: ctrl3, clients: true, for: 13.319847s }
  - { at: 2m52.889335s, crash: "@leader", for: 3.362978s }
requests: []
properties: [ hands-over-to-preferred ]
