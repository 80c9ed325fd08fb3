name: vote-asked-of-lost-disk
summary: a known bug
seed: 14
cluster: { nodes: 5, config: { raft: { electionTimeout: 3.96313s, heartbeatTimeout: 5.139662s, voteGuard: known-leader, heartbeatInterval: 2.569831s, clockDriftBound: 50000ppm, maxAppendEntries: 1, snapshotThreshold: 1, trailingLogs: 3, maxInflight: 110, maxPending: 4 } } }
network: { latency: 50ms..200ms, clientLatency: 100us..50ms, duplicate: 4.8192% }
disk: { latency: 0s..10ms }
clocks: { drift: 50000ppm }
workload: { clients: 0, rate: 0/s, keys: 1, attemptTimeout: 4.963776s, backoff: 50ms..200ms, patience: 34.746432s }
duration: 41s
recovery: 7.592127s
faults:
  - { at: 591.689ms, diskSlow: { node: "@leader", latency: 0s..3.274381s, for: 1m43.240035s } }
  - { at: 1.294888s, slow: { node: ctrl5, latency: 0s..985.383ms, for: 46.353541s } }
  - { at: 10.919252s, transfer: {}, by: operator }
  - { at: 17.444615s, isolate: ctrl1, for: 24.986087s, afterSend: { message: append, n: 15 } }
  - { at: 17.444615s, isolate: ctrl2, for: 2m29.445706s, afterSend: { message: append, n: 1 } }
  - { at: 17.444615s, crash: ctrl3, for: 2m48.481595s, afterSend: { message: append, n: 1 } }
  - { at: 17.444615s, isolate: ctrl4, for: 38.381134s, afterSend: { message: append, n: 16 } }
  - { at: 17.444615s, isolate: ctrl5, for: 1m9.122184s, afterSend: { message: append, n: 16 } }
  - { at: 20.438684s, diskCorrupt: { node: ctrl3, for: 2m18.395971s } }
  - { at: 23.020464s, cut: { from: ctrl4, to: ctrl5, for: 2m57.69001s } }
  - { at: 23.993967s, clog: { link: { from: ctrl4, to: ctrl5 }, for: 51.303672s } }
  - { at: 25.577058s, pause: { node: "@leader", for: 1m16.346708s } }
  - { at: 26.608785s, isolate: "@leader", for: 26.17982s }
  - { at: 29.85359s, duplicate: { node: ctrl1, rate: 85.5739%, for: 24.56156s } }
  - { at: 31.013702s, transfer: {}, by: operator }
  - { at: 31.343402s, pause: { node: "@leader", for: 3m14.882757s } }
  - { at: 35.786722s, isolate: ctrl1, for: 35.33045s, afterSend: { message: append, n: 8 } }
  - { at: 35.786722s, isolate: ctrl2, for: 1m23.31739s, afterSend: { message: append, n: 1 } }
  - { at: 35.786722s, isolate: ctrl3, for: 2m18.152029s, afterSend: { message: append, n: 1 } }
  - { at: 35.786722s, isolate: ctrl4, for: 1m4.118218s, afterSend: { message: append, n: 2 } }
  - { at: 35.786722s, crash: ctrl5, for: 2m55.766731s, afterSend: { message: append, n: 13 } }
  - { at: 36.926235s, cut: { from: "@leader", to: ctrl3, for: 1m2.040798s } }
  - { at: 36.967423s, crash: "@leader", for: 31.092631s, afterSend: { message: append, n: 2 } }
  - { at: 37.81322s, crash: "@leader", for: 44.990687s, afterSend: { message: append, n: 6 } }
  - { at: 38.193934s, slow: { link: { from: ctrl2, to: ctrl5 }, latency: 749.163ms..1.498326s, for: 1m18.933329s } }
  - { at: 38.700459s, transfer: { to: ctrl4 }, by: operator }
requests: []
properties: [ ignores-other-incarnations ]
