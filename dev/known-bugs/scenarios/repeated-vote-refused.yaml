name: repeated-vote-refused
summary: a known bug
seed: 41
cluster: { nodes: 5, config: { raft: { electionTimeout: 645.838ms, heartbeatTimeout: 977.453ms, heartbeatInterval: 195.49ms, clockDriftBound: 50ppm, reads: read-index, snapshotThreshold: 3, trailingLogs: 0, maxInflight: 1, maxApplyBatch: 1, applyDelay: 741us } } }
network: { latency: 2.631ms..35.372ms }
disk: { latency: 0s..10ms }
clocks: { drift: 50ppm }
workload: { clients: 1, rate: 0/s, keys: 1, attemptTimeout: 519.573ms, backoff: 50ms..200ms, patience: 20.710478s }
duration: 16.232389s
recovery: 0s
faults:
  - { at: 5.177201s, crash: "@leader", for: 1.435506s, afterSend: { message: append, n: 3 } }
  - { at: 6.422126s, crash: "@leader", for: 2.43959s }
  - { at: 8.874737s, crash: "@leader", for: 2.999169s, afterSend: { message: append, n: 8 } }
  - { at: 9.03532s, isolate: "@leader", for: 6.489989s }
  - { at: 10.553884s, remove: ctrl5, by: client1 }
  - { at: 11.039058s, start: ctrl5 }
  - { at: 11.340925s, isolate: "@leader", for: 1.334276s }
  - { at: 11.374325s, join: { node: ctrl5 }, by: operator }
  - { at: 11.658094s, isolate: "@leader", for: 4.004143s }
  - { at: 12.802222s, remove: ctrl4, by: client1 }
  - { at: 13.06783s, diskWipe: { node: ctrl1, for: 9.545894s } }
requests:
  - { at: 5.810927s, client: client1, cas: { key: 1, expected: 1000060, value: 1000063 } }
  - { at: 5.976804s, client: client1, get: { key: 1 } }
  - { at: 6.907341s, client: client1, get: { key: 3 } }
  - { at: 7.752393s, client: client1, cas: { key: 2, expected: 1000064, value: 1000064 } }
  - { at: 8.430723s, client: client1, get: { key: 0 } }
  - { at: 9.113405s, client: client1, get: { key: 0 } }
  - { at: 9.522719s, client: client1, get: { key: 1 } }
  - { at: 10.669101s, client: client1, get: { key: 3 } }
  - { at: 11.315392s, client: client1, cas: { key: 0, expected: 1000061, value: 1000065 } }
  - { at: 12.202471s, client: client1, get: { key: 1 } }
  - { at: 12.767094s, client: client1, cas: { key: 3, expected: 1000056, value: 1000066 } }
  - { at: 14.081324s, client: client1, get: { key: 1 } }
  - { at: 15.367339s, client: client1, cas: { key: 3, expected: 1000066, value: 1000067 } }
  - { at: 15.642389s, client: client1, get: { key: 3 } }
properties: [ elections-are-prompt ]
