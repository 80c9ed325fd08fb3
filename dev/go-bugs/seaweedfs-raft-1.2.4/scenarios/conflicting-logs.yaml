# A failure that a seed has found, after shrinking. dev/go-bugs/README.md explains it.
name: conflicting-logs
summary: two of three voters elect nobody, because one has the longer log and the other the later term
system: ../system.ts
seed: 19
network: { latency: 5ms, order: fifo }
disk: { latency: 0s }
diskModel: linux
duration: 1us
recovery: 10s
maxRecovery: 1h
maxClockJump: 24h
acceptance: [conflictingLogs]
properties: [leader-returns]
shrunkWith:
  simulator: f7a4e4d4f7e46bb4
  property: leader-returns
  go: go1.26.8
