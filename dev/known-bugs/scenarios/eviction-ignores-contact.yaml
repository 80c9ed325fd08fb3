name: eviction-ignores-contact
summary: a known bug
seed: 2
system: controllers
cluster: { nodes: 5, spares: 1, config: { eviction: { after: 23.402474s } } }
network: { latency: 50ms..200ms }
disk: { latency: 0s..10ms, groupCommit: true }
clocks: { drift: 399ppm }
workload: { clients: 0, rate: 0/s, keys: 1, attemptTimeout: 5s, backoff: 50ms..200ms, patience: 40s }
duration: 28.997354s
recovery: 0s
faults: []
requests: []
properties: [ eviction-keeps-quorum ]
