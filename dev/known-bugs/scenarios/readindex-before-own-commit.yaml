name: readindex-before-own-commit
summary: a known bug
seed: 2
system: either
duration: 20s..5m
chaos: { swarm: true }
properties: [ read-index-sound ]
