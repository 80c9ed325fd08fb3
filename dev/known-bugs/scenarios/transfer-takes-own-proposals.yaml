name: transfer-takes-own-proposals
summary: a known bug
seed: 21
system: controllers
cluster: { nodes: 3, spares: 2, starts: 0s..1m, config: { discovery: { bootstrapExpect: 3, retry: { max: 11.627593s } } } }
network: { latency: 50ms..200ms }
disk: { latency: 0s..10ms, groupCommit: true }
workload: { clients: 1, rate: 0/s, keys: 1, attemptTimeout: 5s, backoff: 50ms..200ms, patience: 35s }
discovery: { seeds: any, dns: 0..1, registries: 1, lies: 0%..40% }
duration: 51.488455s
recovery: 0s
faults:
  - { at: 44.759217s, transfer: { to: ctrl2 }, by: operator }
  - { at: 44.779162s, isolate: "@leader", for: 8.05603s }
requests:
  - { at: 667.732ms, client: client1, cas: { key: 0, value: 1000001 } }
  - { at: 2.246293s, client: client1, cas: { key: 3, value: 1000002 } }
  - { at: 3.453502s, client: client1, put: { key: 1, value: 1000003 } }
  - { at: 4.78692s, client: client1, cas: { key: 1, expected: 1000003, value: 1000004 } }
  - { at: 6.618628s, client: client1, put: { key: 0, value: 1000005 } }
  - { at: 6.875197s, client: client1, get: { key: 4 } }
  - { at: 8.715445s, client: client1, cas: { key: 1, expected: 1000006, value: 1000006 } }
  - { at: 9.442274s, client: client1, get: { key: 4 } }
  - { at: 10.015234s, client: client1, get: { key: 2 } }
  - { at: 10.655489s, client: client1, get: { key: 4 } }
  - { at: 12.027533s, client: client1, put: { key: 1, value: 1000007 } }
  - { at: 12.402696s, client: client1, get: { key: 4 } }
  - { at: 12.985594s, client: client1, get: { key: 4 } }
  - { at: 13.637927s, client: client1, get: { key: 2 } }
  - { at: 15.379448s, client: client1, get: { key: 0 } }
  - { at: 16.027385s, client: client1, put: { key: 3, value: 1000008 } }
  - { at: 17.73531s, client: client1, cas: { key: 1, expected: 1000007, value: 1000009 } }
  - { at: 18.279899s, client: client1, put: { key: 1, value: 1000010 } }
  - { at: 19.066596s, client: client1, put: { key: 2, value: 1000011 } }
  - { at: 20.324701s, client: client1, get: { key: 2 } }
  - { at: 21.340563s, client: client1, put: { key: 1, value: 1000012 } }
  - { at: 22.649511s, client: client1, put: { key: 3, value: 1000013 } }
  - { at: 23.444429s, client: client1, put: { key: 2, value: 1000014 } }
  - { at: 24.056049s, client: client1, cas: { key: 1, expected: 1000012, value: 1000015 } }
  - { at: 24.212845s, client: client1, put: { key: 1, value: 1000016 } }
  - { at: 24.355631s, client: client1, put: { key: 1, value: 1000017 } }
  - { at: 25.977872s, client: client1, get: { key: 4 } }
  - { at: 27.306492s, client: client1, put: { key: 0, value: 1000018 } }
  - { at: 27.766065s, client: client1, get: { key: 2 } }
  - { at: 28.710149s, client: client1, get: { key: 3 } }
  - { at: 30.547713s, client: client1, put: { key: 3, value: 1000019 } }
  - { at: 31.426808s, client: client1, get: { key: 1 } }
  - { at: 31.668397s, client: client1, cas: { key: 0, expected: 1000018, value: 1000020 } }
  - { at: 32.958482s, client: client1, cas: { key: 0, value: 1000021 } }
  - { at: 33.11462s, client: client1, put: { key: 3, value: 1000022 } }
  - { at: 33.60622s, client: client1, put: { key: 1, value: 1000023 } }
  - { at: 34.627962s, client: client1, cas: { key: 3, expected: 1000022, value: 1000024 } }
  - { at: 36.449081s, client: client1, put: { key: 3, value: 1000025 } }
  - { at: 36.569689s, client: client1, put: { key: 1, value: 1000026 } }
  - { at: 37.89082s, client: client1, get: { key: 1 } }
  - { at: 38.994263s, client: client1, get: { key: 4 } }
  - { at: 39.78141s, client: client1, put: { key: 4, value: 1000027 } }
  - { at: 40.394802s, client: client1, get: { key: 1 } }
  - { at: 42.080394s, client: client1, put: { key: 0, value: 1000028 } }
  - { at: 42.9754s, client: client1, cas: { key: 3, expected: 1000029, value: 1000029 } }
  - { at: 43.875881s, client: client1, get: { key: 3 } }
  - { at: 45.4637s, client: client1, get: { key: 0 } }
  - { at: 47.06374s, client: client1, get: { key: 0 } }
  - { at: 48.339144s, client: client1, get: { key: 4 } }
  - { at: 48.460949s, client: client1, cas: { key: 1, expected: 1000026, value: 1000030 } }
  - { at: 48.791862s, client: client1, cas: { key: 3, expected: 1000029, value: 1000031 } }
  - { at: 50.455645s, client: client1, put: { key: 4, value: 1000032 } }
properties: [ transfers-when-caught-up ]
