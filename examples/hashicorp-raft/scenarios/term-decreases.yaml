# A failure that a seed has found in hashicorp/raft 1.7.3, after shrinking. Its cause is the race of
# https://github.com/hashicorp/raft/issues/695, which @rohanpadhye has reported.
name: term-decreases
summary: a member with a slow disk saves a newer term, and then overwrites it with an older one
system: ../system.ts
seed: 38
network: { latency: 50ms..200ms, order: fifo }
disk: { latency: 0s..50ms }
duration: 29.814603s
recovery: 0s
maxRecovery: 15s
faults:
  - { at: 8.537s, diskSlow: { node: raft2, latency: 0s..17.352s, for: 21.096398s } }
  - { at: 9.55s, crash: raft1, for: 836ms }
  - { at: 17.133s, crash: raft3, for: 1ms }
requests:
  - { at: 947ms, node: client3, body: { call: get, with: [key1] } }
  - { at: 3.042s, node: client1, body: { call: get, with: [key1] } }
  - { at: 8.537s, node: client2, body: { call: put, with: [key2, v29] } }
