# A failure that a seed has found in hashicorp/raft 1.7.3, after shrinking. Its cause is the race of
# https://github.com/hashicorp/raft/issues/695, which @rohanpadhye has reported.
name: term-decreases
summary: a member with a slow disk saves a newer term, and then overwrites it with an older one
system: ../system.ts
seed: 2
network: { latency: 50ms..200ms, order: fifo }
disk: { latency: 0s }
duration: 29.160742s
recovery: 0s
maxRecovery: 15s
faults:
  - { at: 19.808s, isolate: raft2, for: 6s }
  - { at: 26.659554s, diskSlow: { node: raft3, latency: 20s, for: 1us } }
