name: two-changes-in-flight
summary: a known bug
seed: 11
system: either
duration: 20s..5m
chaos: { swarm: true }
properties: [ configuration-discipline ]
