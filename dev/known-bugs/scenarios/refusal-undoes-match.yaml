name: refusal-undoes-match
summary: a known bug
seed: 50
cluster: { nodes: 7, spares: 1, config: { raft: { electionTimeout: 60ms, heartbeatTimeout: 40ms, heartbeatInterval: 20ms, clockDriftBound: 50000ppm, reads: read-index, maxAppendEntries: 4, trailingLogs: 0, maxInflight: 3, maxPending: 3, maxApplyBatch: 3 } } }
network: { latency: 1.234ms..14.453ms, duplicate: 3.4016% }
disk: { latency: 0s..10ms }
clocks: { drift: 50000ppm }
workload: { clients: 2, rate: 0/s, keys: 1, attemptTimeout: 259.904ms, backoff: 50ms..200ms, patience: 15.396311s }
duration: 11.727742s
recovery: 0s
faults:
  - { at: 902.742ms, crash: "@leader", for: 422.825ms }
  - { at: 1.165845s, isolate: "@leader", for: 136.357ms }
  - { at: 1.463442s, join: { node: ctrl1, as: learner }, by: operator }
  - { at: 1.956808s, join: { node: ctrl4 }, by: client1 }
  - { at: 2.100039s, lossy: { node: ctrl6, loss: 49.4317%, for: 86.416ms } }
  - { at: 4.456299s, crash: "@leader", for: 313.528ms }
  - { at: 4.564293s, transfer: { to: ctrl1 }, by: operator }
  - { at: 4.810469s, isolate: "@leader", for: 427.776ms }
  - { at: 6.670244s, clog: { link: { from: ctrl5, to: ctrl7 }, for: 807.904ms } }
  - { at: 7.043596s, crash: ctrl2, for: 278.65ms }
  - { at: 7.702145s, isolate: ctrl1, for: 746.733ms, afterSend: { message: append, n: 1 } }
  - { at: 7.702145s, isolate: ctrl2, for: 826.386ms, afterSend: { message: append, n: 25 } }
  - { at: 7.702145s, isolate: ctrl3, for: 240.632ms, afterSend: { message: append, n: 11 } }
  - { at: 7.702145s, isolate: ctrl5, for: 221.449ms, afterSend: { message: append, n: 1 } }
  - { at: 7.702145s, crash: ctrl7, for: 583.723ms, afterSend: { message: append, n: 1 } }
  - { at: 7.740285s, crash: ctrl6, for: 9.069ms }
  - { at: 7.766836s, remove: "@leader", by: operator }
  - { at: 7.970978s, remove: ctrl3, by: client1 }
  - { at: 9.206115s, isolate: ctrl3, for: 63.975ms }
  - { at: 9.580814s, isolate: "@leader", for: 339.596ms }
  - { at: 9.615032s, diskSlow: { node: ctrl4, latency: 0s..34.597ms, for: 57.664ms } }
  - { at: 9.795029s, isolate: "@leader", for: 426.524ms }
  - { at: 9.830442s, transfer: {}, by: operator }
  - { at: 10.18575s, crash: "@leader", for: 358.291ms, afterSend: { message: append, n: 7 } }
  - { at: 10.635011s, transfer: { to: ctrl2 }, by: operator }
  - { at: 10.66349s, isolate: ctrl1, for: 49.86ms, afterSend: { message: append, n: 1 } }
  - { at: 10.69292s, crash: ctrl4, for: 7.366ms }
  - { at: 10.695196s, remove: ctrl4, by: operator }
  - { at: 10.704134s, diskWipe: { node: ctrl3, for: 369.743ms } }
  - { at: 10.706134s, crash: ctrl2, for: 1.556ms }
  - { at: 10.709985s, crash: ctrl4, for: 6.076ms }
  - { at: 10.749152s, crash: ctrl4, for: 10.502ms }
  - { at: 10.751884s, crash: ctrl6, for: 7.228ms }
  - { at: 10.758532s, transfer: { to: ctrl5 }, by: operator }
  - { at: 10.787339s, crash: ctrl4, for: 15.782ms }
  - { at: 10.802664s, crash: ctrl5, for: 9.239ms }
  - { at: 10.877328s, transfer: {}, by: operator }
  - { at: 11.073877s, start: ctrl8 }
  - { at: 11.559409s, join: { node: ctrl8, as: learner }, by: operator }
requests:
  - { at: 1.388609s, client: client1, put: { key: 0, value: 1000003 } }
  - { at: 1.573658s, client: client1, put: { key: 0, value: 1000004 } }
  - { at: 2.225352s, client: client1, put: { key: 0, value: 1000005 } }
  - { at: 2.410948s, client: client2, put: { key: 0, value: 2000004 } }
  - { at: 3.485705s, client: client1, put: { key: 0, value: 1000006 } }
  - { at: 3.75881s, client: client2, put: { key: 0, value: 2000005 } }
  - { at: 4.021689s, client: client1, put: { key: 0, value: 1000007 } }
  - { at: 4.393013s, client: client1, put: { key: 0, value: 1000008 } }
  - { at: 4.801853s, client: client2, put: { key: 0, value: 2000006 } }
  - { at: 5.41751s, client: client2, put: { key: 0, value: 2000007 } }
  - { at: 5.681133s, client: client1, put: { key: 0, value: 1000009 } }
  - { at: 6.047504s, client: client2, put: { key: 0, value: 2000008 } }
  - { at: 6.516481s, client: client2, put: { key: 0, value: 2000009 } }
  - { at: 7.040666s, client: client1, put: { key: 0, value: 1000010 } }
  - { at: 7.300651s, client: client2, put: { key: 0, value: 2000010 } }
  - { at: 7.736592s, client: client1, put: { key: 0, value: 1000011 } }
  - { at: 8.755343s, client: client2, put: { key: 0, value: 2000011 } }
  - { at: 9.031767s, client: client1, put: { key: 0, value: 1000012 } }
  - { at: 9.65283s, client: client1, put: { key: 0, value: 1000013 } }
  - { at: 10.28803s, client: client2, put: { key: 0, value: 2000012 } }
  - { at: 10.660698s, client: client1, put: { key: 0, value: 1000014 } }
  - { at: 11.636058s, client: client1, put: { key: 0, value: 1000015 } }
  - { at: 11.636058s, client: client1, put: { key: 0, value: 1000016 } }
  - { at: 11.636058s, client: client1, put: { key: 0, value: 1000017 } }
  - { at: 11.636058s, client: client1, put: { key: 0, value: 1000018 } }
properties: [ index-order ]
