name: commit-index-regress
summary: a known bug
seed: 2
cluster: { nodes: 3, config: { raft: { heartbeatTimeout: 78.981ms, maxApplyBatch: 1, applyDelay: 7.051ms } } }
network: { duplicate: 5.4186%, order: fifo }
workload: { clients: 4, rate: 0/s }
duration: 4.214119s
recovery: 0s
faults:
  - { at: 4.180582s, crash: "@follower", for: 9.209ms }
requests:
  - { at: 2.836722s, client: client1, put: { key: 2, value: 1000009 } }
  - { at: 2.854918s, client: client2, cas: { key: 2, expected: 2000008, value: 2000011 } }
  - { at: 2.878987s, client: client4, get: { key: 2 } }
  - { at: 3.859189s, client: client2, cas: { key: 2, expected: 2000013, value: 2000016 } }
  - { at: 3.927604s, client: client4, cas: { key: 0, expected: 4000013, value: 4000015 } }
  - { at: 3.945034s, client: client3, put: { key: 0, value: 3000017 } }
  - { at: 4.090265s, client: client1, get: { key: 0 } }
  - { at: 4.176199s, client: client3, put: { key: 2, value: 3000018 } }
  - { at: 4.178688s, client: client2, put: { key: 2, value: 2000020 } }
properties: [ commit-applied-monotonic ]
