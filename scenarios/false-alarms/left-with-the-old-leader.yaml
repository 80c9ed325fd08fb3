# yaml-language-server: $schema=../schema/scenario.schema.json
# The load balancer does not close connections to servers that it marks down, and clients have long timeouts. Clients
# that were connected to the old leader keep sending requests to it until the run ends, and are rejected. The cluster
# itself works.
# npm run sim -- --scenario ./scenarios/false-alarms/left-with-the-old-leader.yaml --seed 1
name: left-with-the-old-leader
summary: clients stay connected to a leader that has handed over
system: controllers
cluster: { nodes: 3 }
balancer: { profile: standard, mode: tcp }
workload: { clients: 2, rate: 4/s, through: balancer, patience: 10m }
duration: 1m
faults:
  - { at: 20s, transfer: {} }
properties: [recovers]
