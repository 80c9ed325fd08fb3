name: accept-lower-term-append
summary: a known bug
seed: 92
cluster: { nodes: 3, config: { raft: { heartbeatTimeout: 977.453ms } } }
network: { latency: 2.631ms..35.372ms }
disk: { latency: 0s }
workload: { clients: 1, rate: 0/s }
duration: 1.844724s
recovery: 0s
faults:
  - { at: 1.700366s, transfer: {}, by: operator }
requests:
  - { at: 494.961ms, client: client1, get: { key: 1 } }
  - { at: 1.722013s, client: client1, cas: { key: 2, expected: 1000042, value: 1000043 } }
properties: [ tells-stale-leaders ]
