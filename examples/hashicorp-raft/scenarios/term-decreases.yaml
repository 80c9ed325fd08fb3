# A failure that a seed has found in hashicorp/raft 1.7.3, after shrinking. Its cause is the race of
# https://github.com/hashicorp/raft/issues/695, which @rohanpadhye has reported.
name: term-decreases
summary: a member saves a newer term, and then overwrites it with an older one
system: ../system.ts
seed: 46
network: { latency: 50ms..200ms, order: fifo }
disk: { latency: 1ms }
diskModel: linux
duration: 40s
recovery: 1s
faults:
  - { at: 271ms, diskSlow: { node: raft1, latency: 0s..20s } }
  - { at: 3.7s, isolate: raft2, for: 5.5s }
  - { at: 23s, isolate: raft3, for: 5.3s }
shrunkWith: { simulator: cddf60983155ad70, property: terms-never-decrease, go: go1.26.8 }
