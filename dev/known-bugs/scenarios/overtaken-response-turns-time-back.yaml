name: overtaken-response-turns-time-back
summary: a known bug
seed: 32
cluster: { nodes: 2, config: { raft: { heartbeatTimeout: 977.453ms, heartbeatInterval: 195.49ms } } }
network: { latency: 2.631ms..35.372ms }
clocks: { drift: 50ppm }
workload: { clients: 1, rate: 0/s }
duration: 1.520018s
recovery: 0s
faults: []
requests:
  - { at: 231.017ms, client: client1, cas: { key: 3, expected: 1000004, value: 1000005 } }
  - { at: 1.137552s, client: client1, cas: { key: 0, value: 1000006 } }
properties: [ responses-count-as-sent ]
