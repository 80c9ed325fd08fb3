name: truncate-on-match
summary: a known bug
seed: 1
cluster: { nodes: 2, config: { raft: { electionTimeout: 3.96313s, heartbeatTimeout: 5.139662s, voteGuard: known-leader, heartbeatInterval: 2.569831s, clockDriftBound: 50000ppm, maxAppendEntries: 1, snapshotThreshold: 1, trailingLogs: 3, maxInflight: 110, maxPending: 4 } } }
network: { latency: 50ms..200ms, clientLatency: 100us..50ms, duplicate: 4.8192% }
disk: { latency: 0s..10ms }
clocks: { drift: 50000ppm }
workload: { clients: 8, rate: 0/s, keys: 1, attemptTimeout: 4.963776s, backoff: 50ms..200ms, patience: 34.746432s }
duration: 8.403681s
recovery: 0s
faults: []
requests:
  - { at: 615.738ms, client: client1, cas: { key: 0, value: 1000001 } }
  - { at: 723.128ms, client: client5, get: { key: 0 } }
  - { at: 785.636ms, client: client2, get: { key: 0 } }
  - { at: 900.102ms, client: client8, cas: { key: 0, expected: 8000001, value: 8000002 } }
  - { at: 956.485ms, client: client3, get: { key: 0 } }
  - { at: 1.039532s, client: client7, cas: { key: 0, value: 7000001 } }
  - { at: 1.105956s, client: client2, get: { key: 0 } }
  - { at: 1.279923s, client: client5, get: { key: 0 } }
  - { at: 1.578299s, client: client7, cas: { key: 0, expected: 7000001, value: 7000002 } }
  - { at: 1.601879s, client: client6, cas: { key: 0, value: 6000001 } }
  - { at: 1.689396s, client: client5, cas: { key: 0, value: 5000001 } }
  - { at: 1.884071s, client: client8, get: { key: 0 } }
  - { at: 1.983139s, client: client6, get: { key: 0 } }
  - { at: 2.10379s, client: client2, get: { key: 0 } }
  - { at: 2.129454s, client: client4, cas: { key: 0, expected: 4000001, value: 4000002 } }
  - { at: 2.159155s, client: client1, cas: { key: 0, expected: 1000001, value: 1000002 } }
  - { at: 2.546348s, client: client1, cas: { key: 0, expected: 1000002, value: 1000003 } }
  - { at: 2.583424s, client: client5, cas: { key: 0, expected: 5000002, value: 5000002 } }
  - { at: 2.637506s, client: client2, cas: { key: 0, value: 2000001 } }
  - { at: 2.728773s, client: client3, cas: { key: 0, expected: 3000001, value: 3000002 } }
  - { at: 2.889619s, client: client8, get: { key: 0 } }
  - { at: 2.999142s, client: client3, get: { key: 0 } }
  - { at: 3.122812s, client: client5, cas: { key: 0, value: 5000003 } }
  - { at: 3.241306s, client: client7, cas: { key: 0, expected: 7000002, value: 7000003 } }
  - { at: 3.459628s, client: client6, cas: { key: 0, expected: 6000001, value: 6000002 } }
  - { at: 3.460148s, client: client8, cas: { key: 0, expected: 8000002, value: 8000003 } }
  - { at: 3.781297s, client: client7, cas: { key: 0, expected: 7000003, value: 7000004 } }
  - { at: 3.895005s, client: client7, get: { key: 0 } }
  - { at: 3.925165s, client: client4, cas: { key: 0, expected: 4000002, value: 4000003 } }
  - { at: 3.951847s, client: client2, cas: { key: 0, expected: 2000001, value: 2000002 } }
  - { at: 4.00253s, client: client6, cas: { key: 0, expected: 6000002, value: 6000003 } }
  - { at: 4.208395s, client: client1, get: { key: 0 } }
  - { at: 4.346274s, client: client6, cas: { key: 0, expected: 6000003, value: 6000004 } }
properties: [ match-index-sound ]
