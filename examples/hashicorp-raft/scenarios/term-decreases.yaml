# A failure that a seed has found in hashicorp/raft 1.7.3, after shrinking. Its cause is the race of
# https://github.com/hashicorp/raft/issues/695, which @rohanpadhye has reported.
name: term-decreases
summary: a member with a slow disk saves a newer term, and then overwrites it with an older one
system: ../system.ts
seed: 14
network: { latency: 50ms..200ms, order: fifo }
disk: { latency: 0s..1ms }
clocks: { drift: 500ppm }
duration: 36.86027s
recovery: 0s
faults:
  - { at: 13.479s, diskSlow: { node: raft3, latency: 0s..23.2605s, for: 23.2605s } }
  - { at: 13.808s, isolate: raft2, for: 11.793s }
requests:
  - { at: 631ms, node: client1, body: { call: put, with: [key1, v8] } }
  - { at: 3.097s, node: client1, body: { call: get, with: [key2] } }
  - { at: 5.031s, node: client3, body: { call: get, with: [key3] } }
  - { at: 8.597s, node: client2, body: { call: get, with: [key1] } }
  - { at: 10.822s, node: client2, body: { call: put, with: [key1, v4] } }
  - { at: 12.278s, node: client1, body: { call: put, with: [key3, v7] } }
  - { at: 12.649s, node: client3, body: { call: put, with: [key2, v33] } }
  - { at: 14.12s, node: client3, body: { call: get, with: [key3] } }
