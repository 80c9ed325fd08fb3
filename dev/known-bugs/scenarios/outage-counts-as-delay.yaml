name: outage-counts-as-delay
summary: a known bug
seed: 1
system: controllers
cluster: { nodes: 2 }
network: { latency: 50ms..200ms, order: fifo }
workload: { clients: 0, rate: 0/s }
duration: 50s
recovery: 0s
faults:
  - { at: 5s, slow: { link: { from: ctrl1, to: ctrl2 }, latency: 700ms..900ms, for: 35s } }
  - { at: 26s, clog: { link: { from: ctrl1, to: ctrl2 }, for: 12s } }
  - { at: 38.7s, crash: ctrl1 }
properties: [ dynamic-threshold ]
