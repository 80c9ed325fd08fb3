name: unstored-node-puts-off-search
summary: a known bug
seed: 1
system: controllers
cluster: { nodes: 4, spares: 2, config: { raft: { warnWhenLeaderlessFor: 10s }, controller: { maxItems: 1 }, discovery: { retry: { min: 1s, max: 2s } } } }
network: { latency: 50ms..200ms }
discovery: { seeds: some, registries: 1 }
duration: 1m
faults:
  - { at: 10s, partition: [ [ ctrl1, ctrl2 ], [ ctrl3, ctrl4 ] ], for: 40s }
  - { at: 15s, start: ctrl5 }
  - { at: 15s, start: ctrl6 }
properties: [ searches-in-order ]
