# yaml-language-server: $schema=../schema/scenario.schema.json
# The leader's disk is slow only briefly, but the save that starts at that time takes a minute. Until it completes, the
# leader responds to no health check, and the load balancer marks it down.
# npm run sim -- --scenario ./scenarios/false-alarms/slow-save.yaml --seed 2
name: slow-save
summary: one save of the leader takes far longer than its disk is slow
system: controllers
cluster: { nodes: 4 }
balancer: { profile: fast }
workload: { clients: 3, rate: 10/s, through: balancer, visits: 2/s }
duration: 2m
faults:
  - { at: 20s, diskSlow: { node: '@leader', latency: 1m, for: 120ms } }
properties: [balancer-follows]
