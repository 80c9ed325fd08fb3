name: prevote-ignores-log
summary: a known bug
seed: 1
cluster: { nodes: 3, config: { raft: { electionTimeout: 1.354183s, heartbeatTimeout: 903.692ms, heartbeatInterval: 331.401ms, maxAppendEntries: 2, snapshotThreshold: 2, trailingLogs: 0, maxInflight: 1 } } }
network: { latency: 100ms..200ms, clientLatency: 1ms..5ms }
disk: { latency: 0s..10ms }
workload: { clients: 3, rate: 0/s, keys: 3, attemptTimeout: 1.354183s, backoff: 50ms..200ms }
duration: 5.793067s
recovery: 0s
faults:
  - { at: 2.474126s, demote: ctrl3, by: client3 }
  - { at: 3.589369s, isolate: "@follower", for: 5.159928s }
requests:
  - { at: 4.933562s, client: client3, get: { key: 0 } }
  - { at: 5.0448s, client: client2, put: { key: 0, value: 2000001 } }
  - { at: 5.068512s, client: client3, cas: { key: 0, value: 3000001 } }
  - { at: 5.155674s, client: client1, cas: { key: 1, expected: 1000001, value: 1000001 } }
  - { at: 5.420275s, client: client3, get: { key: 0 } }
  - { at: 5.518338s, client: client1, get: { key: 1 } }
  - { at: 5.520445s, client: client2, get: { key: 2 } }
  - { at: 5.693592s, client: client3, put: { key: 1, value: 3000002 } }
properties: [ votes-for-up-to-date ]
