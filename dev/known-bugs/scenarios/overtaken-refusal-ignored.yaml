name: overtaken-refusal-ignored
summary: a known bug
seed: 1
cluster: { nodes: 1, spares: 1, config: { raft: { electionTimeout: 60ms, heartbeatTimeout: 40ms, heartbeatInterval: 20ms, clockDriftBound: 50000ppm, maxAppendEntries: 4, maxInflight: 3, maxPending: 3, maxApplyBatch: 3 } } }
network: { latency: 1.234ms..14.453ms, duplicate: 3.4016% }
clocks: { drift: 50000ppm }
workload: { clients: 2, rate: 0/s }
duration: 12.864843s
recovery: 0s
faults:
  - { at: 12.239969s, start: ctrl2 }
  - { at: 12.725501s, join: { node: ctrl2, as: learner }, by: operator }
requests:
  - { at: 282.449ms, client: client1, put: { key: 0, value: 1000001 } }
  - { at: 766.3ms, client: client2, put: { key: 0, value: 2000001 } }
  - { at: 1.08857s, client: client1, put: { key: 0, value: 1000002 } }
  - { at: 1.404075s, client: client2, put: { key: 0, value: 2000002 } }
  - { at: 1.930349s, client: client2, put: { key: 0, value: 2000003 } }
  - { at: 2.554701s, client: client1, put: { key: 0, value: 1000003 } }
  - { at: 2.73975s, client: client1, put: { key: 0, value: 1000004 } }
  - { at: 3.391444s, client: client1, put: { key: 0, value: 1000005 } }
  - { at: 3.57704s, client: client2, put: { key: 0, value: 2000004 } }
  - { at: 4.651797s, client: client1, put: { key: 0, value: 1000006 } }
  - { at: 4.924902s, client: client2, put: { key: 0, value: 2000005 } }
  - { at: 5.187781s, client: client1, put: { key: 0, value: 1000007 } }
  - { at: 5.559105s, client: client1, put: { key: 0, value: 1000008 } }
  - { at: 5.967945s, client: client2, put: { key: 0, value: 2000006 } }
  - { at: 6.583602s, client: client2, put: { key: 0, value: 2000007 } }
  - { at: 6.847225s, client: client1, put: { key: 0, value: 1000009 } }
  - { at: 7.213596s, client: client2, put: { key: 0, value: 2000008 } }
  - { at: 7.682573s, client: client2, put: { key: 0, value: 2000009 } }
  - { at: 8.206758s, client: client1, put: { key: 0, value: 1000010 } }
  - { at: 8.466743s, client: client2, put: { key: 0, value: 2000010 } }
  - { at: 8.902684s, client: client1, put: { key: 0, value: 1000011 } }
  - { at: 9.921435s, client: client2, put: { key: 0, value: 2000011 } }
  - { at: 10.197859s, client: client1, put: { key: 0, value: 1000012 } }
  - { at: 10.818922s, client: client1, put: { key: 0, value: 1000013 } }
  - { at: 11.454122s, client: client2, put: { key: 0, value: 2000012 } }
  - { at: 11.82679s, client: client1, put: { key: 0, value: 1000014 } }
properties: [ refusals-move-back ]
