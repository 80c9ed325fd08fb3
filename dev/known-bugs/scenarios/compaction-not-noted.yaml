name: compaction-not-noted
summary: a known bug
seed: 53
system: controllers
cluster: { nodes: 1, config: { raft: { snapshotThreshold: 2 } } }
network: { order: fifo }
disk: { latency: 0s, groupCommit: true }
workload: { clients: 1, rate: 0/s }
duration: 3.881241s
recovery: 0s
faults: []
requests:
  - { at: 3.876449s, client: client1, put: { key: 3, value: 2000001 } }
properties: [ notes-match-the-state ]
