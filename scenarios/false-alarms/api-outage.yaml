# yaml-language-server: $schema=../schema/scenario.schema.json
# An outage of a controller's API reaches it as a request. It is a fault, so the controller owes no response.
# npm run sim -- --scenario ./scenarios/false-alarms/api-outage.yaml --seed 1
name: api-outage
summary: a controller's API is down once, and then nothing happens for minutes
system: controllers
cluster: { nodes: 3 }
workload: { clients: 1, rate: 0.1/s }
duration: 10s
faults:
  - { at: 2s, apiDown: ctrl1, for: 1s }
properties: [answered]
