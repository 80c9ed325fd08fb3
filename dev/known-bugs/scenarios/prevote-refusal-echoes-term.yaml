name: prevote-refusal-echoes-term
summary: a known bug
seed: 8
cluster: { nodes: 3, config: { raft: { electionTimeout: 2.416732s, heartbeatTimeout: 2.314013s, snapshotThreshold: 79, trailingLogs: 0 } } }
network: { latency: 1ms..50ms }
disk: { latency: 0s..10ms }
workload: { clients: 3, rate: 0/s, keys: 3, attemptTimeout: 2.416732s, backoff: 50ms..200ms }
duration: 7.239196s
recovery: 0s
faults:
  - { at: 0s, after: elected, crash: "@actor", for: 6.963746s, afterSend: { message: append, n: 3 } }
requests:
  - { at: 144.33ms, client: client1, put: { key: 1, value: 1000018 } }
  - { at: 293.742ms, client: client3, put: { key: 0, value: 3000035 } }
  - { at: 368.687ms, client: client2, cas: { key: 0, expected: 2000022, value: 2000023 } }
  - { at: 715.032ms, client: client2, put: { key: 0, value: 2000024 } }
  - { at: 908.138ms, client: client1, cas: { key: 0, expected: 1000019, value: 1000019 } }
  - { at: 1.019717s, client: client3, cas: { key: 0, expected: 3000035, value: 3000036 } }
  - { at: 1.041957s, client: client1, get: { key: 1 } }
  - { at: 1.648112s, client: client1, put: { key: 1, value: 1000020 } }
  - { at: 1.679033s, client: client2, put: { key: 2, value: 2000025 } }
  - { at: 1.740701s, client: client1, get: { key: 2 } }
  - { at: 1.776222s, client: client3, cas: { key: 2, expected: 3000032, value: 3000037 } }
  - { at: 2.316226s, client: client1, put: { key: 1, value: 1000021 } }
  - { at: 2.507599s, client: client1, cas: { key: 0, expected: 1000019, value: 1000022 } }
  - { at: 2.552743s, client: client2, get: { key: 2 } }
  - { at: 2.765704s, client: client2, put: { key: 0, value: 2000026 } }
  - { at: 2.888576s, client: client3, put: { key: 1, value: 3000038 } }
  - { at: 3.396989s, client: client3, put: { key: 0, value: 3000039 } }
  - { at: 3.646914s, client: client1, put: { key: 1, value: 1000023 } }
  - { at: 3.788351s, client: client2, put: { key: 2, value: 2000027 } }
  - { at: 3.910002s, client: client3, get: { key: 1 } }
properties: [ message-term ]
