# yaml-language-server: $schema=../schema/scenario.schema.json
# Each new contact restarts the retry timer of a blank controller, even if the interval is already at its minimum. After
# several new contacts in a row, its next discovery round comes more than `retry.max` after the previous one.
# npm run sim -- --scenario ./scenarios/false-alarms/contacts-in-a-row.yaml --seed 1
name: contacts-in-a-row
summary: blank controllers start one after the other, a little sooner than they would ask again
system: controllers
cluster:
  nodes: 5
  starts: 0s..4s
  config:
    discovery: { bootstrapExpect: 5, retry: { min: 1s, max: 2s } }
workload: { clients: 0 }
duration: 10s
properties: [searches-in-order]
