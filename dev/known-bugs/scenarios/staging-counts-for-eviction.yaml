name: staging-counts-for-eviction
summary: a known bug
seed: 17
system: controllers
duration: 20s..2m
chaos: { swarm: true }
properties: [ evictions-count-voters ]
