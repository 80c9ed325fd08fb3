name: transfer-flag-stuck
summary: a known bug
seed: 1
system: either
duration: 20s..5m
chaos: { swarm: true }
properties: [ transfer-ends ]
