name: held-echo-proves-life
summary: a known bug
seed: 1
system: controllers
cluster: { nodes: 2 }
network: { latency: 50ms..200ms, order: fifo }
workload: { clients: 0, rate: 0/s }
duration: 40s
recovery: 0s
faults:
  - { at: 5s, pause: { node: ctrl1, for: 6s } }
  - { at: 10.5s, cut: { from: ctrl2, to: ctrl1, for: 6s } }
  - { at: 24s, clog: { link: { from: ctrl1, to: ctrl2 }, for: 6s } }
  - { at: 29.5s, crash: ctrl1 }
properties: [ converges-in-3s ]
