# A clog released the recent echoes of a controller that had just crashed, and a paused controller echoed what it had
# queued before a cut. Both were listed as online again, although they had been unreachable for many seconds.
name: held-echoes
summary: a clog and a pause release proofs of life of a controller that is still unreachable
system: controllers
cluster: { nodes: 2 }
network: { latency: 50ms..200ms, order: fifo }
workload: { clients: 0, rate: 0/s }
duration: 40s
recovery: 0s
properties: [converges-in-3s]
faults:
  - { at: 5s, pause: { node: ctrl1, for: 6s } }
  - { at: 10500ms, cut: { from: ctrl2, to: ctrl1, for: 6s } }
  - { at: 24s, clog: { link: { from: ctrl1, to: ctrl2 }, for: 6s } }
  - { at: 29500ms, crash: ctrl1 }
