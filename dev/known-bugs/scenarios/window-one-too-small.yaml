name: window-one-too-small
summary: a known bug
seed: 3
system: either
duration: 20s..5m
chaos: { swarm: true }
properties: [ entries-leave-at-once ]
