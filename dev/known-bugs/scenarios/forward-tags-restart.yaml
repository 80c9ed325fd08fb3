name: forward-tags-restart
summary: a known bug
seed: 1
system: controllers
cluster: { nodes: 3 }
network: { latency: 10ms..600ms, clientLatency: 1ms }
disk: { groupCommit: true }
workload: { clients: 6, rate: 0/s, attemptTimeout: 1s }
duration: 12.465338s
recovery: 0s
faults:
  - { at: 12s, crash: "@follower", for: 1us }
requests:
  - { at: 1.524911s, client: client6, get: { key: 3 } }
  - { at: 1.587141s, client: client3, put: { key: 1, value: 3000002 } }
  - { at: 1.639808s, client: client2, put: { key: 3, value: 2000003 } }
  - { at: 1.705817s, client: client1, cas: { key: 1, expected: 1000002, value: 1000004 } }
  - { at: 1.741707s, client: client6, put: { key: 4, value: 6000002 } }
  - { at: 1.852873s, client: client5, get: { key: 4 } }
  - { at: 1.912825s, client: client3, get: { key: 2 } }
  - { at: 1.915338s, client: client4, put: { key: 3, value: 4000004 } }
  - { at: 1.961185s, client: client1, put: { key: 2, value: 1000005 } }
  - { at: 1.97417s, client: client6, put: { key: 1, value: 6000003 } }
  - { at: 2.149283s, client: client3, put: { key: 4, value: 3000003 } }
  - { at: 2.192093s, client: client2, put: { key: 2, value: 2000004 } }
  - { at: 2.33056s, client: client4, cas: { key: 1, expected: 4000002, value: 4000005 } }
  - { at: 2.362959s, client: client5, put: { key: 0, value: 5000005 } }
  - { at: 2.401857s, client: client2, put: { key: 2, value: 2000005 } }
  - { at: 2.558009s, client: client2, cas: { key: 3, expected: 2000003, value: 2000006 } }
  - { at: 2.75525s, client: client3, get: { key: 4 } }
  - { at: 2.771866s, client: client4, put: { key: 0, value: 4000006 } }
  - { at: 3.633303s, client: client3, cas: { key: 0, value: 3000005 } }
  - { at: 3.740793s, client: client6, put: { key: 4, value: 6000006 } }
  - { at: 3.807036s, client: client1, put: { key: 3, value: 1000007 } }
  - { at: 3.90163s, client: client2, put: { key: 4, value: 2000009 } }
  - { at: 3.97793s, client: client5, cas: { key: 0, expected: 5000007, value: 5000008 } }
  - { at: 4.115074s, client: client3, put: { key: 1, value: 3000006 } }
  - { at: 4.187165s, client: client6, get: { key: 1 } }
  - { at: 5.60833s, client: client2, put: { key: 1, value: 2000011 } }
  - { at: 5.650592s, client: client2, get: { key: 2 } }
  - { at: 5.721106s, client: client4, put: { key: 1, value: 4000012 } }
  - { at: 5.751733s, client: client6, cas: { key: 0, expected: 6000005, value: 6000010 } }
  - { at: 5.755956s, client: client5, put: { key: 3, value: 5000010 } }
  - { at: 5.799357s, client: client1, put: { key: 1, value: 1000011 } }
  - { at: 5.806579s, client: client3, get: { key: 0 } }
  - { at: 5.882306s, client: client3, put: { key: 3, value: 3000010 } }
  - { at: 5.889531s, client: client6, get: { key: 2 } }
  - { at: 5.946711s, client: client6, put: { key: 4, value: 6000011 } }
  - { at: 5.999661s, client: client1, put: { key: 4, value: 1000012 } }
  - { at: 6.017278s, client: client4, put: { key: 3, value: 4000013 } }
  - { at: 6.161572s, client: client2, cas: { key: 1, value: 2000012 } }
  - { at: 6.195776s, client: client4, put: { key: 1, value: 4000014 } }
  - { at: 6.224166s, client: client3, get: { key: 1 } }
  - { at: 6.324418s, client: client4, put: { key: 4, value: 4000015 } }
  - { at: 6.484463s, client: client6, cas: { key: 1, expected: 6000009, value: 6000012 } }
  - { at: 6.557588s, client: client5, put: { key: 0, value: 5000011 } }
  - { at: 6.631535s, client: client2, get: { key: 0 } }
  - { at: 6.64044s, client: client3, get: { key: 2 } }
  - { at: 6.903385s, client: client1, put: { key: 3, value: 1000013 } }
  - { at: 7.058534s, client: client4, put: { key: 4, value: 4000016 } }
  - { at: 7.150686s, client: client2, put: { key: 1, value: 2000013 } }
  - { at: 7.171589s, client: client3, cas: { key: 3, expected: 3000010, value: 3000011 } }
  - { at: 7.24009s, client: client2, cas: { key: 4, expected: 2000010, value: 2000014 } }
  - { at: 7.26072s, client: client4, cas: { key: 0, expected: 4000007, value: 4000017 } }
  - { at: 7.414317s, client: client1, put: { key: 1, value: 1000014 } }
  - { at: 7.455254s, client: client2, get: { key: 3 } }
  - { at: 7.517159s, client: client2, put: { key: 0, value: 2000015 } }
  - { at: 7.525644s, client: client6, put: { key: 2, value: 6000013 } }
  - { at: 7.581389s, client: client5, put: { key: 1, value: 5000012 } }
  - { at: 7.65435s, client: client1, cas: { key: 4, expected: 1000012, value: 1000015 } }
  - { at: 9.341185s, client: client4, cas: { key: 4, expected: 4000020, value: 4000022 } }
  - { at: 9.583377s, client: client2, put: { key: 0, value: 2000020 } }
  - { at: 11.189149s, client: client1, put: { key: 1, value: 1000020 } }
  - { at: 11.272159s, client: client2, put: { key: 0, value: 2000023 } }
  - { at: 11.282916s, client: client5, cas: { key: 0, expected: 5000014, value: 5000018 } }
  - { at: 11.411402s, client: client4, put: { key: 3, value: 4000025 } }
  - { at: 11.488768s, client: client1, put: { key: 0, value: 1000021 } }
  - { at: 11.493058s, client: client6, put: { key: 3, value: 6000019 } }
  - { at: 11.581727s, client: client1, cas: { key: 3, expected: 1000017, value: 1000022 } }
properties: [ acknowledged-is-durable ]
