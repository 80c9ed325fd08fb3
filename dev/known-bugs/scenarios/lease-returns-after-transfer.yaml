name: lease-returns-after-transfer
summary: a known bug
seed: 1
cluster: { nodes: 4, config: { raft: { electionTimeout: 677.091ms, heartbeatTimeout: 759.23ms, clockDriftBound: 20000ppm } } }
network: { latency: 1ms..50ms }
disk: { latency: 0s..10ms }
workload: { clients: 0, rate: 0/s, keys: 2, attemptTimeout: 677.091ms, backoff: 50ms..200ms }
duration: 7.580396s
recovery: 0s
faults:
  - { at: 4.812305s, transfer: { to: ctrl1 }, by: operator }
  - { at: 5.84951s, clog: { link: { from: "@leader", to: ctrl4 }, for: 1.584785s } }
  - { at: 6.884508s, transfer: { to: ctrl2 }, by: operator }
  - { at: 6.93028s, pause: { node: ctrl2, for: 1.33205s } }
requests: []
properties: [ transfer-ends ]
