name: eviction-forgets-the-last
summary: a known bug
seed: 38
system: controllers
cluster: { nodes: 3..6, spares: 0..2, config: { eviction: { after: 10s..30s, minVoters: 2..4 } } }
network: { latency: 50ms..200ms }
clocks: { drift: 0ppm..500ppm }
workload: { clients: 1, rate: 1/s }
duration: 6m
chaos: { every: 5s..30s, lasts: 1s..1m30s, kinds: { isolate: 3, partition: 3, cut: 1, crash: 4, pause: 1, diskWipe: 1, join: 3, promote: 1, demote: 1 }, absent: 20%, atLeader: 25%, partitions: { halves: 2, minority: 4, bridge: 1, ring: 1, oneWay: 2 } }
properties: [ eviction-keeps-quorum ]
