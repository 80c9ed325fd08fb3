name: after-election
summary: the leader is cut off, and its successor crashes
system: ./voters.ts
network: { latency: 5ms..20ms }
disk: { latency: 1ms }
duration: 6s
recovery: 3s
faults:
  - { at: 2s, isolate: '@leader', for: 3s }
  - { at: 2s, after: elected, crash: '@actor', for: 1s }
