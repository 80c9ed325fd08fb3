# A failure that a seed has found in hashicorp/raft 1.7.3, after shrinking. Its cause is the race of
# https://github.com/hashicorp/raft/issues/695, which @rohanpadhye has reported.
name: term-decreases
summary: a member saves a newer term, and then overwrites it with an older one
system: ../system.ts
seed: 1
network: { latency: 50ms..200ms, order: fifo }
disk: { latency: 10ms }
duration: 21s
recovery: 0s
maxRecovery: 15s
faults:
  - { at: 10s, diskSlow: { node: raft1, latency: 10s } }
  - { at: 12.7s, isolate: raft3, for: 6s }
shrunkWith: { simulator: '4a829346e37adcd2', property: terms-never-decrease, go: go1.26.8 }
