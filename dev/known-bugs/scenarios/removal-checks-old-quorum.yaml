name: removal-checks-old-quorum
summary: a known bug
seed: 5
system: either
duration: 20s..5m
chaos: { swarm: true }
properties: [ changes-leave-a-quorum ]
