name: unbound-member-checked-anew
summary: a known bug
seed: 4
system: controllers
duration: 20s..2m
chaos: { swarm: true }
properties: [ unfinished-joins-come-first ]
