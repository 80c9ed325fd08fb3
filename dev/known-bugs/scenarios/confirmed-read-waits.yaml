name: confirmed-read-waits
summary: a known bug
seed: 1
system: controllers
cluster: { nodes: 2, config: { raft: { reads: read-index } } }
network: { latency: 200ms }
disk: { groupCommit: true }
workload: { clients: 5, rate: 0/s }
duration: 5.493925s
recovery: 0s
faults: []
requests:
  - { at: 4.893924s, client: client5, get: { key: 2 } }
properties: [ ready-reads-are-served ]
