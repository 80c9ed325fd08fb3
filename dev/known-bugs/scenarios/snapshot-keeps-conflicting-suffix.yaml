name: snapshot-keeps-conflicting-suffix
summary: a known bug
seed: 40
system: either
duration: 20s..5m
chaos: { swarm: true }
properties: [ match-index-sound ]
