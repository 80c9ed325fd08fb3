name: apply-stalls-after-batch
summary: a known bug
seed: 34
system: controllers
cluster: { nodes: 3, preferredLeaders: 2, config: { raft: { electionTimeout: 4.153678s, heartbeatTimeout: 1.091921s, heartbeatInterval: 427.869ms, maxAppendEntries: 2, maxInflight: 5, maxApplyBatch: 3, applyDelay: 27.037ms, leaderlessEndsAfter: 6.668695s }, controller: { heartbeat: { interval: 287.581ms } }, discovery: { bootstrapExpect: 3, retry: { min: 656.147ms, max: 2.469204s } } } }
network: { latency: 50ms..200ms, duplicate: 1.3696% }
disk: { groupCommit: true }
workload: { clients: 1, rate: 0/s }
duration: 4.438001s
recovery: 0s
faults: []
requests:
  - { at: 2.04967s, client: client1, put: { key: 3, value: 1000001 } }
properties: [ work-gets-done ]
