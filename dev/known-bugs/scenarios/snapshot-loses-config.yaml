name: snapshot-loses-config
summary: a known bug
seed: 1
cluster: { nodes: 4, spares: 2, config: { raft: { electionTimeout: 1.031274s, heartbeatTimeout: 1.277691s, maxAppendEntries: 8, snapshotThreshold: 4, trailingLogs: 1 } } }
network: { latency: 1ms..40ms }
disk: { latency: 0s..10ms }
workload: { clients: 0, rate: 0/s, keys: 3, attemptTimeout: 1.031274s, backoff: 50ms..200ms }
duration: 48.361874s
recovery: 0s
faults:
  - { at: 19.871854s, partition: [ [ ctrl3, ctrl2 ], [ ctrl1, ctrl4, ctrl5, ctrl6 ] ], for: 13.273486s }
  - { at: 21.3786s, crash: "@follower", for: 279.215ms }
  - { at: 24.014073s, diskWipe: { node: "@removed", for: 307.662ms } }
  - { at: 24.014074s, diskWipe: { node: "@removed", for: 285.437ms } }
  - { at: 24.321735s, start: ctrl4 }
  - { at: 24.463268s, isolate: "@leader", for: 10.686986s }
  - { at: 24.998165s, join: { node: ctrl4, as: learner }, by: operator }
  - { at: 42.048767s, remove: ctrl6, by: operator }
  - { at: 43.304852s, partition: [ [ ctrl6 ], [ ctrl5, ctrl2, ctrl1, ctrl3, ctrl4 ] ], oneWay: true, for: 4.736291s }
  - { at: 44.565376s, diskWipe: { node: "@removed", for: 295.878ms } }
  - { at: 44.565377s, diskWipe: { node: "@removed", for: 515.583ms } }
  - { at: 45.08096s, start: ctrl6 }
  - { at: 45.668519s, demote: ctrl6, by: operator }
  - { at: 45.977846s, crash: "@leader", for: 3.053209s }
  - { at: 46.037908s, join: { node: ctrl6 }, by: operator }
requests: []
properties: [ snapshot-configuration ]
