name: offline-write-not-retried
summary: a known bug
seed: 58
system: controllers
cluster: { nodes: 5, config: { raft: { electionTimeout: 2.701718s, heartbeatTimeout: 1.927718s, maxPending: 6 } } }
network: { latency: 50ms..200ms }
disk: { latency: 0s..10ms, groupCommit: true }
workload: { clients: 2, rate: 0/s, keys: 2, attemptTimeout: 2.701718s, backoff: 50ms..200ms }
duration: 1m22.255071s
recovery: 0s
faults:
  - { at: 2.569961s, pause: { node: ctrl3, for: 9.40277s } }
  - { at: 21.318675s, flap: { node: "@leader", up: 1.110437s, down: 423.316ms, for: 9.970117s } }
  - { at: 25.970652s, isolate: "@leader", for: 10.772178s }
  - { at: 39.792109s, transfer: { to: ctrl5 }, by: operator }
  - { at: 41.015757s, crash: ctrl3, for: 12.690581s }
  - { at: 1m19.244188s, partition: [ [ ctrl3, ctrl4 ], [ ctrl2, ctrl1, ctrl5 ] ], for: 6.392235s }
  - { at: 1m21.352318s, cut: { from: ctrl1, to: "@leader", for: 5.55373s } }
requests:
  - { at: 2.893968s, client: client2, get: { key: 0 } }
  - { at: 2.989971s, client: client1, put: { key: 0, value: 1000066 } }
  - { at: 4.742437s, client: client1, cas: { key: 2, expected: 1000065, value: 1000067 } }
  - { at: 5.310504s, client: client2, put: { key: 2, value: 2000060 } }
  - { at: 5.966634s, client: client1, put: { key: 4, value: 1000068 } }
  - { at: 6.740788s, client: client1, get: { key: 3 } }
  - { at: 8.207181s, client: client2, put: { key: 0, value: 2000061 } }
  - { at: 8.525885s, client: client2, put: { key: 3, value: 2000062 } }
  - { at: 9.964595s, client: client1, put: { key: 1, value: 1000069 } }
  - { at: 11.456448s, client: client2, put: { key: 1, value: 2000063 } }
  - { at: 11.685024s, client: client1, put: { key: 0, value: 1000070 } }
  - { at: 12.3238s, client: client1, get: { key: 4 } }
  - { at: 13.004348s, client: client2, put: { key: 1, value: 2000064 } }
  - { at: 13.904582s, client: client2, put: { key: 4, value: 2000065 } }
  - { at: 14.263666s, client: client1, cas: { key: 2, expected: 1000067, value: 1000071 } }
  - { at: 15.534293s, client: client2, get: { key: 1 } }
  - { at: 15.768228s, client: client2, get: { key: 3 } }
  - { at: 16.088623s, client: client1, put: { key: 0, value: 1000072 } }
  - { at: 17.754458s, client: client2, cas: { key: 3, expected: 2000062, value: 2000066 } }
  - { at: 17.803713s, client: client1, put: { key: 2, value: 1000073 } }
  - { at: 19.771768s, client: client2, cas: { key: 0, expected: 2000061, value: 2000067 } }
  - { at: 20.534779s, client: client1, put: { key: 4, value: 1000074 } }
  - { at: 20.935686s, client: client2, get: { key: 4 } }
  - { at: 22.206784s, client: client1, put: { key: 0, value: 1000075 } }
  - { at: 24.010787s, client: client2, cas: { key: 1, expected: 2000064, value: 2000068 } }
  - { at: 24.942131s, client: client1, get: { key: 3 } }
  - { at: 25.056603s, client: client2, put: { key: 2, value: 2000069 } }
  - { at: 26.472778s, client: client2, put: { key: 1, value: 2000070 } }
  - { at: 26.661405s, client: client1, cas: { key: 3, value: 1000076 } }
  - { at: 26.759479s, client: client2, cas: { key: 1, value: 2000071 } }
  - { at: 28.54527s, client: client1, put: { key: 4, value: 1000077 } }
  - { at: 29.573762s, client: client2, get: { key: 3 } }
  - { at: 30.643804s, client: client1, get: { key: 0 } }
  - { at: 30.902688s, client: client2, put: { key: 1, value: 2000072 } }
  - { at: 31.849044s, client: client2, get: { key: 0 } }
  - { at: 32.11278s, client: client2, get: { key: 0 } }
  - { at: 33.773621s, client: client2, put: { key: 2, value: 2000073 } }
  - { at: 34.047305s, client: client1, cas: { key: 0, expected: 1000075, value: 1000078 } }
  - { at: 34.168027s, client: client2, get: { key: 4 } }
  - { at: 35.431464s, client: client2, put: { key: 0, value: 2000074 } }
  - { at: 37.119491s, client: client1, get: { key: 0 } }
  - { at: 37.591214s, client: client2, get: { key: 0 } }
  - { at: 37.86125s, client: client2, cas: { key: 3, expected: 2000066, value: 2000075 } }
  - { at: 39.137625s, client: client2, put: { key: 4, value: 2000076 } }
  - { at: 39.542457s, client: client1, put: { key: 3, value: 1000079 } }
  - { at: 40.586321s, client: client1, get: { key: 2 } }
  - { at: 40.89161s, client: client2, get: { key: 3 } }
  - { at: 41.337722s, client: client2, put: { key: 1, value: 2000077 } }
  - { at: 42.896851s, client: client2, cas: { key: 2, expected: 2000078, value: 2000078 } }
  - { at: 43.621222s, client: client1, put: { key: 3, value: 1000080 } }
  - { at: 45.619855s, client: client1, get: { key: 1 } }
  - { at: 46.354336s, client: client1, get: { key: 1 } }
  - { at: 46.406017s, client: client2, get: { key: 3 } }
  - { at: 48.0906s, client: client1, cas: { key: 4, expected: 1000077, value: 1000081 } }
  - { at: 48.384396s, client: client1, put: { key: 3, value: 1000082 } }
  - { at: 48.424015s, client: client2, cas: { key: 4, expected: 2000076, value: 2000079 } }
  - { at: 49.282135s, client: client2, put: { key: 3, value: 2000080 } }
  - { at: 49.523207s, client: client1, get: { key: 2 } }
  - { at: 51.055925s, client: client1, put: { key: 2, value: 1000083 } }
  - { at: 51.330226s, client: client2, put: { key: 0, value: 2000081 } }
  - { at: 52.538336s, client: client1, get: { key: 1 } }
  - { at: 53.517958s, client: client2, get: { key: 4 } }
  - { at: 54.436419s, client: client1, get: { key: 1 } }
  - { at: 55.881512s, client: client2, get: { key: 4 } }
  - { at: 56.621828s, client: client1, put: { key: 4, value: 1000084 } }
  - { at: 56.933977s, client: client1, put: { key: 1, value: 1000085 } }
  - { at: 58.144045s, client: client1, get: { key: 0 } }
  - { at: 59.583949s, client: client2, get: { key: 2 } }
  - { at: 1m0.083385s, client: client1, cas: { key: 4, expected: 1000084, value: 1000086 } }
  - { at: 1m2.926935s, client: client2, cas: { key: 3, expected: 2000082, value: 2000082 } }
  - { at: 1m2.944615s, client: client1, cas: { key: 4, expected: 1000086, value: 1000087 } }
  - { at: 1m3.906187s, client: client1, put: { key: 3, value: 1000088 } }
  - { at: 1m4.640496s, client: client1, cas: { key: 0, value: 1000089 } }
  - { at: 1m4.732025s, client: client2, cas: { key: 4, expected: 2000083, value: 2000083 } }
  - { at: 1m5.481536s, client: client2, put: { key: 4, value: 2000084 } }
  - { at: 1m7.029102s, client: client2, put: { key: 0, value: 2000085 } }
  - { at: 1m7.646616s, client: client2, get: { key: 2 } }
  - { at: 1m7.91694s, client: client1, put: { key: 3, value: 1000090 } }
  - { at: 1m8.285687s, client: client2, cas: { key: 1, expected: 2000086, value: 2000086 } }
  - { at: 1m9.30301s, client: client1, cas: { key: 4, value: 1000091 } }
  - { at: 1m11.364137s, client: client2, cas: { key: 2, expected: 2000078, value: 2000087 } }
  - { at: 1m11.872853s, client: client1, cas: { key: 4, expected: 1000091, value: 1000092 } }
  - { at: 1m13.149892s, client: client2, get: { key: 3 } }
  - { at: 1m14.173361s, client: client1, cas: { key: 1, expected: 1000085, value: 1000093 } }
  - { at: 1m15.479533s, client: client1, get: { key: 1 } }
  - { at: 1m15.498575s, client: client2, cas: { key: 3, expected: 2000082, value: 2000088 } }
  - { at: 1m16.571961s, client: client1, put: { key: 2, value: 1000094 } }
  - { at: 1m16.685029s, client: client2, put: { key: 0, value: 2000089 } }
  - { at: 1m18.354652s, client: client2, get: { key: 4 } }
  - { at: 1m18.522228s, client: client1, put: { key: 4, value: 1000095 } }
  - { at: 1m19.24024s, client: client2, cas: { key: 0, expected: 2000089, value: 2000090 } }
  - { at: 1m19.75266s, client: client2, put: { key: 0, value: 2000091 } }
  - { at: 1m19.984166s, client: client1, get: { key: 4 } }
  - { at: 1m20.00096s, client: client2, get: { key: 3 } }
  - { at: 1m22.23166s, client: client1, put: { key: 0, value: 1000096 } }
properties: [ differences-are-proposed ]
