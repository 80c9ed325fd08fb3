name: controllers
summary: a controller joins, and the leader crashes
system: controllers
cluster:
  nodes: 2
  spares: 1
  config: { raft: { electionTimeout: 1s, heartbeatTimeout: 1s, reads: read-index } }
network: { latency: 5ms..20ms, loss: 1% }
disk: { latency: 0ms..10ms }
clocks: { drift: 200ppm }
workload: { clients: 1, rate: 0/s }
duration: 1200ms
recovery: 800ms
faults:
  - { at: 200ms, start: ctrl3 }
  - { at: 300ms, join: { node: ctrl3, via: ctrl1, address: 'tls:ctrl3.lockstep:1280' } }
  - { at: 700ms, crash: '@leader', for: 100ms }
requests:
  - { at: 600ms, client: client1, put: { key: 1, value: 7 } }
