name: brief-leader-resets-level
summary: a known bug
seed: 6
system: controllers
cluster: { nodes: 2, config: { raft: { electionTimeout: 5.834593s, warnWhenLeaderlessFor: 10.918001s } } }
network: { order: fifo }
disk: { groupCommit: true }
workload: { clients: 1, rate: 0/s }
duration: 30.621792s
recovery: 0s
faults:
  - { at: 7.645254s, isolate: "@leader", for: 11.569782s }
  - { at: 18.151855s, isolate: "@leader", for: 5.308294s }
  - { at: 27.358996s, isolate: "@leader", for: 8.249715s }
requests:
  - { at: 313.484ms, client: client1, get: { key: 2 } }
  - { at: 1.208178s, client: client1, cas: { key: 2, value: 1000001 } }
  - { at: 2.765677s, client: client1, get: { key: 0 } }
  - { at: 4.039466s, client: client1, put: { key: 1, value: 1000002 } }
  - { at: 4.664626s, client: client1, put: { key: 3, value: 1000003 } }
  - { at: 12.690122s, client: client1, put: { key: 3, value: 1000007 } }
  - { at: 14.509315s, client: client1, cas: { key: 4, value: 1000008 } }
  - { at: 16.353223s, client: client1, put: { key: 2, value: 1000009 } }
properties: [ warns-once ]
