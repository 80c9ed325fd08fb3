name: leaderless-warns-early
summary: a known bug
seed: 18
system: controllers
cluster: { nodes: 4, config: { raft: { electionTimeout: 2.416732s, heartbeatTimeout: 2.314013s, warnWhenLeaderlessFor: 10s, criticalWhenLeaderlessFor: 25.051855s } } }
network: { latency: 1ms..50ms }
disk: { latency: 0s..10ms, groupCommit: true }
clocks: { drift: 399ppm }
workload: { clients: 1, rate: 0/s, keys: 1, attemptTimeout: 2.416732s, backoff: 50ms..200ms }
duration: 43.220076s
recovery: 0s
faults:
  - { at: 4.845195s, join: { node: ctrl4 }, by: operator }
  - { at: 4.845195s, partition: [ [ ctrl3, ctrl2, ctrl1 ], [ ctrl4 ] ], for: 28.913391s }
requests:
  - { at: 217.612ms, client: client1, get: { key: 1 } }
  - { at: 1.007995s, client: client1, put: { key: 3, value: 1000061 } }
  - { at: 1.56724s, client: client1, put: { key: 4, value: 1000062 } }
  - { at: 2.509032s, client: client1, get: { key: 0 } }
  - { at: 4.146199s, client: client1, put: { key: 1, value: 1000063 } }
  - { at: 5.858515s, client: client1, cas: { key: 2, expected: 1000057, value: 1000064 } }
  - { at: 6.838113s, client: client1, put: { key: 2, value: 1000065 } }
  - { at: 7.128537s, client: client1, cas: { key: 0, expected: 1000066, value: 1000066 } }
  - { at: 8.34092s, client: client1, cas: { key: 0, expected: 1000067, value: 1000067 } }
  - { at: 9.858912s, client: client1, get: { key: 4 } }
  - { at: 10.559648s, client: client1, get: { key: 3 } }
  - { at: 11.636797s, client: client1, get: { key: 3 } }
  - { at: 12.312954s, client: client1, cas: { key: 3, expected: 1000068, value: 1000068 } }
  - { at: 12.848984s, client: client1, cas: { key: 2, expected: 1000065, value: 1000069 } }
  - { at: 13.676087s, client: client1, put: { key: 0, value: 1000070 } }
  - { at: 14.791813s, client: client1, put: { key: 1, value: 1000071 } }
  - { at: 16.636685s, client: client1, get: { key: 1 } }
properties: [ never-warns-early ]
