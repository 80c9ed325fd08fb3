# A failure that a seed has found in hashicorp/raft, after shrinking. It was last shown on 1.7.3.
# dev/go-bugs/README.md explains it.
name: no-leader
summary: after two removals that never commit, three connected voters elect no leader again
system: ../system.ts
seed: 38
network: { latency: 50ms..200ms, order: fifo }
disk: { latency: 0s..50ms }
diskModel: linux
duration: 34.779s
recovery: 5s
maxRecovery: 5s
faults:
  - { at: 9.806s, after: leader-serving, isolate: '@actor', for: 24.973s }
operations:
  - { at: 9.806s, after: { state: leader-serving, delay: 74ms }, remove: '@follower' }
  - { at: 12.764s, after: { state: leader-serving, delay: 3.368s }, remove: '@follower' }
acceptance: [commit]
shrunkWith: { simulator: 6410209fe21f2edf, property: leader-returns, go: go1.26.8 }
