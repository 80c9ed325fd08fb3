name: follower-refuses-clients
summary: a known bug
seed: 1
system: controllers
cluster: { nodes: 2 }
network: { latency: 50ms..200ms }
disk: { latency: 0s..10ms, groupCommit: true }
workload: { clients: 3, rate: 0/s, keys: 3, through: balancer, attemptTimeout: 5s, backoff: 50ms..200ms, patience: 30s, queue: 32 }
balancer: { inter: 2s, fall: 3, rise: 2, handshakes: true, mode: tcp }
duration: 33.842851s
recovery: 0s
faults:
  - { at: 13.277007s, transfer: {}, by: operator }
requests:
  - { at: 3.02682s, client: client2, get: { key: 4 } }
  - { at: 4.603136s, client: client1, put: { key: 1, value: 1000013 } }
  - { at: 4.958748s, client: client3, get: { key: 0 } }
  - { at: 6.126454s, client: client1, cas: { key: 0, expected: 1000005, value: 1000014 } }
  - { at: 6.423322s, client: client3, put: { key: 2, value: 3000016 } }
  - { at: 7.525159s, client: client2, put: { key: 0, value: 2000014 } }
  - { at: 8.05639s, client: client2, get: { key: 1 } }
  - { at: 8.210716s, client: client1, get: { key: 0 } }
  - { at: 9.822112s, client: client2, get: { key: 0 } }
  - { at: 10.145199s, client: client2, cas: { key: 0, expected: 2000014, value: 2000015 } }
  - { at: 11.72397s, client: client3, cas: { key: 0, expected: 3000014, value: 3000017 } }
  - { at: 12.372425s, client: client1, get: { key: 2 } }
  - { at: 13.211859s, client: client1, cas: { key: 0, value: 1000015 } }
  - { at: 14.032512s, client: client1, get: { key: 3 } }
  - { at: 14.871315s, client: client1, cas: { key: 3, expected: 1000012, value: 1000016 } }
  - { at: 15.065335s, client: client2, put: { key: 4, value: 2000016 } }
  - { at: 15.338208s, client: client3, cas: { key: 1, expected: 3000011, value: 3000018 } }
properties: [ handover-serves-clients ]
