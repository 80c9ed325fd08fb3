# yaml-language-server: $schema=schema/scenario.schema.json
name: controller-chaos
summary: everything at once for controllers, with contested foundings, interrupted joins and leaders that flap
requirements: [C4, S0.3, S0.5, S2.8, S4.5]
system: controllers
chaos:
  swarm: true
duration: 20s..2m
properties: all
