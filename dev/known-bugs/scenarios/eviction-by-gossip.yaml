name: eviction-by-gossip
summary: a known bug
seed: 3
system: controllers
cluster: { nodes: 6, spares: 1, config: { eviction: { after: 13.672004s } } }
network: { latency: 50ms..200ms }
disk: { latency: 0s..10ms, groupCommit: true }
clocks: { drift: 348ppm }
workload: { clients: 0, rate: 0/s, keys: 1, attemptTimeout: 5s, backoff: 50ms..200ms }
duration: 3m42.06586s
recovery: 0s
faults:
  - { at: 2m25.345341s, diskWipe: { node: ctrl4, for: 970.784ms } }
  - { at: 2m26.316125s, start: ctrl7 }
  - { at: 2m27.003273s, join: { node: ctrl7 }, by: operator }
  - { at: 2m32.757708s, crash: "@leader", for: 6.858482s }
  - { at: 2m41.644782s, isolate: ctrl2, for: 4.966262s }
  - { at: 3m28.31972s, isolate: ctrl1, for: 10.218733s }
  - { at: 3m31.340721s, crash: ctrl6, for: 348.422ms }
  - { at: 3m33.032248s, crash: ctrl6, for: 986.754ms }
requests: []
properties: [ eviction-keeps-quorum ]
