# A link that had stayed slow was clogged, and then delivered all its heartbeats. Each raised the average delay, so that a
# controller which had crashed meanwhile was listed as online for many seconds.
name: clog-on-slow-link
summary: a slow link releases the heartbeats of a controller that has just crashed
system: controllers
cluster: { nodes: 2 }
network: { latency: 50ms..200ms, order: fifo }
workload: { clients: 0, rate: 0/s }
duration: 40s
recovery: 0s
properties: [converges-in-3s]
faults:
  - { at: 5s, slow: { link: { from: ctrl1, to: ctrl2 }, latency: 700ms..900ms, for: 16s } }
  - { at: 20s, clog: { link: { from: ctrl1, to: ctrl2 }, for: 10s } }
  - { at: 29500ms, crash: ctrl1 }
