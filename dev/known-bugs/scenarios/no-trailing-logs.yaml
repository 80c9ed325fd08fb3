name: no-trailing-logs
summary: a known bug
seed: 5
system: controllers
cluster: { nodes: 2, config: { raft: { electionTimeout: 60ms, heartbeatTimeout: 60ms, heartbeatInterval: 30ms, snapshotThreshold: 93 } } }
network: { latency: 421us..30.934ms, clientLatency: 100us..7.733ms, loss: 16.8306%, order: fifo }
disk: { latency: 7.871ms, groupCommit: true }
workload: { clients: 3, rate: 0/s }
duration: 15.638526s
recovery: 0s
faults: []
requests:
  - { at: 2.090479s, client: client1, put: { key: 2, value: 1000002 } }
  - { at: 2.855843s, client: client1, put: { key: 4, value: 1000003 } }
  - { at: 3.526453s, client: client3, put: { key: 4, value: 3000002 } }
  - { at: 3.780671s, client: client2, get: { key: 0 } }
  - { at: 3.780671s, client: client2, cas: { key: 5, value: 2000004 } }
  - { at: 3.780671s, client: client2, cas: { key: 1, value: 2000005 } }
  - { at: 3.780671s, client: client2, get: { key: 4 } }
  - { at: 3.780671s, client: client2, get: { key: 1 } }
  - { at: 4.964415s, client: client1, get: { key: 5 } }
  - { at: 5.53657s, client: client3, cas: { key: 5, expected: 3000001, value: 3000003 } }
  - { at: 6.081026s, client: client2, put: { key: 1, value: 2000006 } }
  - { at: 7.311884s, client: client1, put: { key: 1, value: 1000004 } }
  - { at: 7.623444s, client: client3, cas: { key: 0, expected: 3000004, value: 3000004 } }
  - { at: 7.623444s, client: client3, cas: { key: 0, value: 3000005 } }
  - { at: 7.623444s, client: client3, put: { key: 0, value: 3000006 } }
  - { at: 9.914968s, client: client3, cas: { key: 2, expected: 3000010, value: 3000010 } }
  - { at: 9.914968s, client: client3, cas: { key: 3, expected: 3000007, value: 3000011 } }
  - { at: 9.914968s, client: client3, put: { key: 4, value: 3000012 } }
  - { at: 9.924208s, client: client1, get: { key: 4 } }
  - { at: 10.712627s, client: client1, put: { key: 3, value: 1000005 } }
  - { at: 12.406789s, client: client2, put: { key: 0, value: 2000008 } }
properties: [ compacts-as-configured ]
