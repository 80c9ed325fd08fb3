name: forwarding-stays-off
summary: a known bug
seed: 2
system: controllers
cluster: { nodes: 3 }
network: { latency: 125ms }
disk: { latency: 0s, groupCommit: true }
workload: { clients: 3, rate: 0/s, through: balancer }
balancer: { inter: 2s, fall: 3, rise: 2, handshakes: true, mode: tcp }
duration: 2m19.331108s
recovery: 0s
faults:
  - { at: 30s, crash: "@leader", signal: SIGKILL, for: 35s }
  - { at: 1m20s, transfer: {}, by: operator }
  - { at: 1m50s, crash: "@leader", signal: SIGKILL, for: 35s }
requests:
  - { at: 1m13.278055s, client: client1, put: { key: 2, value: 1000010 } }
  - { at: 1m13.719861s, client: client3, put: { key: 0, value: 3000013 } }
  - { at: 1m14.548861s, client: client3, cas: { key: 0, expected: 3000013, value: 3000014 } }
  - { at: 1m14.688838s, client: client1, get: { key: 0 } }
  - { at: 1m14.971579s, client: client3, cas: { key: 1, expected: 3000010, value: 3000015 } }
  - { at: 1m16.181631s, client: client2, get: { key: 4 } }
  - { at: 1m17.152466s, client: client1, cas: { key: 1, expected: 1000007, value: 1000011 } }
  - { at: 1m17.511343s, client: client3, cas: { key: 3, expected: 3000007, value: 3000016 } }
  - { at: 1m48.330687s, client: client3, get: { key: 3 } }
  - { at: 1m48.823429s, client: client2, get: { key: 0 } }
  - { at: 1m52.629099s, client: client1, cas: { key: 1, expected: 1000012, value: 1000016 } }
  - { at: 1m53.075235s, client: client3, put: { key: 2, value: 3000019 } }
  - { at: 1m53.469445s, client: client2, get: { key: 0 } }
  - { at: 1m54.343377s, client: client1, put: { key: 0, value: 1000017 } }
  - { at: 1m55.921352s, client: client1, cas: { key: 0, value: 1000018 } }
  - { at: 1m56.256437s, client: client2, put: { key: 4, value: 2000022 } }
  - { at: 1m57.431105s, client: client3, get: { key: 3 } }
properties: [ failover-serves-clients ]
