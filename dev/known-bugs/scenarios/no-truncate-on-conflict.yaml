name: no-truncate-on-conflict
summary: a known bug
seed: 63
cluster: { nodes: 3, config: { raft: { electionTimeout: 2.416732s, heartbeatTimeout: 2.314013s, snapshotThreshold: 79, trailingLogs: 0 } } }
network: { latency: 1ms..50ms }
disk: { latency: 0s..10ms }
workload: { clients: 3, rate: 0/s, keys: 3, attemptTimeout: 2.416732s, backoff: 50ms..200ms }
duration: 11.251523s
recovery: 0s
faults:
  - { at: 0s, after: elected, isolate: "@actor", for: 6.963746s }
requests:
  - { at: 144.33ms, client: client1, put: { key: 1, value: 1000018 } }
  - { at: 293.742ms, client: client3, put: { key: 0, value: 3000035 } }
  - { at: 368.687ms, client: client2, cas: { key: 0, expected: 2000022, value: 2000023 } }
  - { at: 715.032ms, client: client2, put: { key: 0, value: 2000024 } }
  - { at: 908.138ms, client: client1, cas: { key: 0, expected: 1000019, value: 1000019 } }
  - { at: 1.019717s, client: client3, cas: { key: 0, expected: 3000035, value: 3000036 } }
properties: [ log-matching ]
