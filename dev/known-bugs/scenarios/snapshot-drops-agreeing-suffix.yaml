name: snapshot-drops-agreeing-suffix
summary: a known bug
seed: 51
system: either
duration: 20s..5m
chaos: { swarm: true }
properties: [ snapshots-take-effect ]
