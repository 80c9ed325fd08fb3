name: lost-snapshot-awaited
summary: a known bug
seed: 5
cluster: { nodes: 4, spares: 1, config: { raft: { electionTimeout: 645.838ms, heartbeatTimeout: 977.453ms, heartbeatInterval: 195.49ms, clockDriftBound: 50ppm, reads: read-index, snapshotThreshold: 3, trailingLogs: 0, maxInflight: 1, maxApplyBatch: 1, applyDelay: 741us } } }
network: { latency: 2.631ms..35.372ms }
disk: { latency: 0s..10ms }
clocks: { drift: 50ppm }
workload: { clients: 1, rate: 0/s, keys: 1, attemptTimeout: 519.573ms, backoff: 50ms..200ms, patience: 20.710478s }
duration: 9.537676s
recovery: 0s
faults:
  - { at: 0s, isolate: ctrl2, for: 9.141796s }
  - { at: 4.342507s, join: { node: ctrl4, as: learner }, by: operator }
requests:
  - { at: 803.78ms, client: client1, cas: { key: 2, expected: 1000043, value: 1000046 } }
  - { at: 1.423917s, client: client1, cas: { key: 3, expected: 1000047, value: 1000047 } }
  - { at: 1.765611s, client: client1, cas: { key: 1, expected: 1000045, value: 1000048 } }
  - { at: 2.986011s, client: client1, cas: { key: 1, expected: 1000048, value: 1000049 } }
  - { at: 4.131896s, client: client1, cas: { key: 1, expected: 1000049, value: 1000050 } }
  - { at: 5.274638s, client: client1, cas: { key: 0, expected: 1000038, value: 1000051 } }
  - { at: 5.696576s, client: client1, get: { key: 0 } }
  - { at: 6.860289s, client: client1, cas: { key: 0, value: 1000052 } }
  - { at: 7.91756s, client: client1, get: { key: 3 } }
  - { at: 8.266123s, client: client1, get: { key: 2 } }
  - { at: 9.086768s, client: client1, cas: { key: 1, expected: 1000050, value: 1000053 } }
properties: [ lost-messages-are-sent-again ]
