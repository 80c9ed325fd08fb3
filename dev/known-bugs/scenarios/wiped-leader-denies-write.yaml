name: wiped-leader-denies-write
summary: a known bug
seed: 3
system: controllers
cluster: { nodes: 3 }
network: { latency: 100ms }
disk: { latency: 1ms }
workload: { clients: 4, rate: 8/s }
duration: 40s
recovery: 0s
faults:
  - { at: 12s, transfer: { to: ctrl1 } }
  - { at: 20.25s, diskWipe: { node: ctrl1, for: 1ms } }
  - { at: 20.26s, init: ctrl1 }
  - { at: 20.5s, redeliver: ctrl1, messages: last }
properties: [ refused-has-no-effect ]
