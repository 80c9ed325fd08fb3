# A link that had stayed slow was clogged, and then delivered all its heartbeats. Each raised the average delay, so that a
# controller which crashed soon afterwards was listed as online for more than 3 s.
name: clog-on-slow-link
summary: a controller crashes just after a slow link has released its heartbeats
system: controllers
cluster: { nodes: 2 }
network: { latency: 50ms..200ms, order: fifo }
workload: { clients: 0, rate: 0/s }
duration: 50s
recovery: 0s
properties: [dynamic-threshold]
faults:
  - { at: 5s, slow: { link: { from: ctrl1, to: ctrl2 }, latency: 700ms..900ms, for: 35s } }
  - { at: 26s, clog: { link: { from: ctrl1, to: ctrl2 }, for: 12s } }
  - { at: 38700ms, crash: ctrl1 }
