name: vote-carried-into-later-term
summary: a known bug
seed: 95
cluster: { nodes: 3, config: { raft: { electionTimeout: 124.444ms, heartbeatTimeout: 78.981ms, voteGuard: known-leader, heartbeatInterval: 33.333ms, maxAppendEntries: 8, snapshotThreshold: 2, trailingLogs: 0, maxInflight: 3, maxPending: 1, maxSessions: 4, maxApplyBatch: 1, applyDelay: 7.051ms } } }
network: { latency: 3.469ms..24.003ms, clientLatency: 100us..6ms, loss: 2.5132%, duplicate: 5.4186% }
disk: { latency: 0s..10ms }
clocks: { drift: 500ppm }
workload: { clients: 4, rate: 0/s, keys: 3, attemptTimeout: 220.015ms, backoff: 50ms..200ms, patience: 25.621179s }
duration: 2.963812s
recovery: 0s
faults:
  - { at: 310.112ms, isolate: "@follower", for: 1.95441s }
  - { at: 2.388757s, crash: "@follower", for: 4.8ms }
requests:
  - { at: 134.81ms, client: client2, put: { key: 2, value: 2000024 } }
  - { at: 175.022ms, client: client2, get: { key: 2 } }
  - { at: 236.578ms, client: client1, put: { key: 1, value: 1000017 } }
  - { at: 249.652ms, client: client4, put: { key: 0, value: 4000021 } }
  - { at: 271.991ms, client: client4, put: { key: 1, value: 4000022 } }
  - { at: 290.243ms, client: client1, get: { key: 0 } }
  - { at: 319.153ms, client: client4, cas: { key: 1, expected: 4000023, value: 4000023 } }
  - { at: 336.194ms, client: client3, get: { key: 1 } }
  - { at: 363.801ms, client: client4, put: { key: 2, value: 4000024 } }
  - { at: 412.749ms, client: client1, put: { key: 1, value: 1000018 } }
  - { at: 422.846ms, client: client4, put: { key: 1, value: 4000025 } }
  - { at: 429.644ms, client: client2, get: { key: 1 } }
  - { at: 581.707ms, client: client3, cas: { key: 2, expected: 3000020, value: 3000022 } }
  - { at: 730.979ms, client: client4, put: { key: 2, value: 4000026 } }
  - { at: 781.177ms, client: client2, get: { key: 2 } }
  - { at: 791.011ms, client: client1, get: { key: 2 } }
  - { at: 850.94ms, client: client3, put: { key: 0, value: 3000023 } }
  - { at: 876.46ms, client: client4, put: { key: 0, value: 4000027 } }
  - { at: 959.603ms, client: client2, put: { key: 0, value: 2000025 } }
  - { at: 1.038071s, client: client1, cas: { key: 2, expected: 1000011, value: 1000019 } }
  - { at: 1.042951s, client: client3, put: { key: 0, value: 3000024 } }
  - { at: 1.145836s, client: client2, get: { key: 2 } }
  - { at: 1.232019s, client: client4, put: { key: 1, value: 4000028 } }
  - { at: 1.319179s, client: client1, get: { key: 2 } }
  - { at: 1.330179s, client: client3, get: { key: 0 } }
  - { at: 1.475138s, client: client4, cas: { key: 2, expected: 4000026, value: 4000029 } }
  - { at: 1.505729s, client: client3, put: { key: 1, value: 3000025 } }
  - { at: 1.531688s, client: client2, put: { key: 0, value: 2000026 } }
  - { at: 1.548761s, client: client3, put: { key: 2, value: 3000026 } }
  - { at: 1.60858s, client: client4, put: { key: 2, value: 4000030 } }
  - { at: 1.611212s, client: client1, cas: { key: 1, value: 1000020 } }
  - { at: 1.805287s, client: client3, get: { key: 2 } }
  - { at: 1.873137s, client: client2, put: { key: 2, value: 2000027 } }
  - { at: 1.918143s, client: client4, put: { key: 1, value: 4000031 } }
  - { at: 1.951542s, client: client1, put: { key: 2, value: 1000021 } }
  - { at: 2.096867s, client: client1, put: { key: 1, value: 1000022 } }
  - { at: 2.102515s, client: client3, get: { key: 1 } }
  - { at: 2.167878s, client: client4, put: { key: 1, value: 4000032 } }
  - { at: 2.182973s, client: client1, put: { key: 0, value: 1000023 } }
  - { at: 2.235027s, client: client3, cas: { key: 2, expected: 3000027, value: 3000027 } }
  - { at: 2.242687s, client: client4, put: { key: 2, value: 4000033 } }
  - { at: 2.266686s, client: client2, cas: { key: 0, value: 2000028 } }
  - { at: 2.37993s, client: client1, get: { key: 0 } }
  - { at: 2.420063s, client: client3, put: { key: 1, value: 3000028 } }
  - { at: 2.547262s, client: client2, cas: { key: 0, value: 2000029 } }
  - { at: 2.55477s, client: client1, cas: { key: 1, expected: 1000022, value: 1000024 } }
properties: [ vote-sound ]
