name: no-prev-term-check
summary: a known bug
seed: 71
cluster: { nodes: 3, config: { raft: { heartbeatTimeout: 2.314013s } } }
network: { order: fifo }
disk: { latency: 0s }
workload: { clients: 3, rate: 0/s }
duration: 42.248175s
recovery: 0s
faults:
  - { at: 26.930724s, isolate: "@leader", for: 13.535525s }
  - { at: 36.940538s, isolate: "@leader", clients: true, for: 3.180312s }
requests:
  - { at: 26.933519s, client: client1, get: { key: 1 } }
  - { at: 27.096858s, client: client2, cas: { key: 0, expected: 2000057, value: 2000057 } }
  - { at: 27.203852s, client: client3, cas: { key: 1, value: 3000063 } }
  - { at: 27.340307s, client: client3, get: { key: 0 } }
  - { at: 27.671477s, client: client1, cas: { key: 1, expected: 1000050, value: 1000055 } }
  - { at: 27.702282s, client: client2, get: { key: 0 } }
  - { at: 27.970763s, client: client2, get: { key: 2 } }
  - { at: 28.090497s, client: client1, put: { key: 2, value: 1000056 } }
  - { at: 28.095441s, client: client2, get: { key: 2 } }
  - { at: 28.306457s, client: client3, put: { key: 1, value: 3000064 } }
  - { at: 28.762357s, client: client2, put: { key: 0, value: 2000058 } }
  - { at: 29.019263s, client: client1, get: { key: 2 } }
  - { at: 29.333642s, client: client3, cas: { key: 2, expected: 3000060, value: 3000065 } }
properties: [ log-matching ]
