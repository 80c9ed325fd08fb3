# A failure that a seed has found in hashicorp/raft 1.7.3, after shrinking. Its cause is the race of
# https://github.com/hashicorp/raft/issues/695, which @rohanpadhye has reported.
name: term-decreases
summary: a member saves a newer term, and then overwrites it with an older one
system: ../system.ts
seed: 15
network: { latency: 50ms..200ms, order: fifo }
disk: { latency: 0s }
diskModel: linux
duration: 35.423547s
recovery: 1s
faults:
  - { at: 340.376ms, diskSlow: { node: raft1, latency: 0s..20s } }
  - { at: 5.190697s, isolate: raft2, for: 4.31475s }
shrunkWith: { simulator: 72c3cedbe22e60f5, property: terms-never-decrease, go: go1.27.5 }
