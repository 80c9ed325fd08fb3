# Controllers crash while the gossip tables of the others are full. A dead node must make room for a new one.
name: full-gossip-table
summary: seven controllers have room for two others each in their gossip tables
system: controllers
cluster: { nodes: 5, spares: 2, config: { controller: { maxItems: 2 } } }
discovery: { seeds: none, registries: 1 }
network: { latency: 50ms..200ms }
workload: { clients: 0 }
duration: 40s
recovery: 5s
chaos: { every: 1s..3s, kinds: { crash: 3, isolate: 3, join: 1, pause: 2 } }
properties: [newer-rumours-win]
