name: silent-seeds-forgotten
summary: a known bug
seed: 4
system: controllers
duration: 20s..2m
chaos: { swarm: true }
properties: [ searches-in-order ]
