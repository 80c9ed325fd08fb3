# A failure that a seed has found, after shrinking. dev/go-bugs/README.md explains it.
name: removed-leader
summary: a leader that has removed itself keeps leading
system: ../system.ts
seed: 17
network: { latency: 5ms..20ms, loss: 5%, duplicate: 5%, lossEndsWithFaults: true }
disk: { latency: 0s..5ms }
clocks: { drift: 500ppm }
maxOpenCalls: 2
diskModel: linux
duration: 8.028s
recovery: 10s
maxRecovery: 1h
maxClockJump: 24h
operations:
  - { at: 3.838s, after: { state: leader-serving, delay: 48ms }, remove: '@leader' }
acceptance: [commit]
properties: [leader-returns]
shrunkWith:
  simulator: f7a4e4d4f7e46bb4
  property: leader-returns
  go: go1.26.8
