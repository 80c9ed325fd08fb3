name: applies-half-a-batch
summary: a known bug
seed: 4
system: controllers
cluster: { nodes: 2, config: { raft: { heartbeatTimeout: 1.091921s, heartbeatInterval: 427.869ms, maxApplyBatch: 3, applyDelay: 27.037ms }, controller: { heartbeat: { interval: 287.581ms } }, discovery: { bootstrapExpect: 2, retry: { min: 656.147ms, max: 2.469204s } } } }
network: { latency: 50ms }
disk: { latency: 0s, groupCommit: true }
clocks: { drift: 241ppm }
workload: { clients: 1, rate: 0/s }
duration: 5.093234s
recovery: 0s
faults: []
requests:
  - { at: 2.04967s, client: client1, put: { key: 3, value: 1000001 } }
properties: [ steps-wait-for-nothing ]
