name: read-confirmed-by-earlier-round
summary: a known bug
seed: 32
cluster: { nodes: 2, config: { raft: { electionTimeout: 645.838ms, heartbeatTimeout: 977.453ms, heartbeatInterval: 195.49ms, clockDriftBound: 50ppm, reads: read-index, snapshotThreshold: 2, trailingLogs: 0, maxInflight: 1, maxApplyBatch: 1, applyDelay: 741us } } }
network: { latency: 2.631ms..35.372ms }
disk: { latency: 0s..10ms }
clocks: { drift: 50ppm }
workload: { clients: 1, rate: 0/s, keys: 1, attemptTimeout: 519.573ms, backoff: 50ms..200ms, patience: 20.710478s }
duration: 6.561768s
recovery: 0s
faults: []
requests:
  - { at: 487.213ms, client: client1, get: { key: 3 } }
  - { at: 1.778961s, client: client1, cas: { key: 0, expected: 1000009, value: 1000012 } }
  - { at: 2.983303s, client: client1, cas: { key: 3, expected: 1000011, value: 1000013 } }
  - { at: 3.872158s, client: client1, get: { key: 0 } }
  - { at: 4.722928s, client: client1, get: { key: 0 } }
  - { at: 5.723388s, client: client1, cas: { key: 0, expected: 1000012, value: 1000014 } }
  - { at: 6.293672s, client: client1, cas: { key: 3, expected: 1000013, value: 1000015 } }
  - { at: 6.542319s, client: client1, get: { key: 0 } }
properties: [ reads-wait-for-a-new-round ]
