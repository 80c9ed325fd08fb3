# yaml-language-server: $schema=../schema/scenario.schema.json
# A heartbeat counted towards the average delay of a link only if its proof was newer than all earlier ones. Those are
# the heartbeats that overtake others, so the average was too low, and the timeout too short for a slow network.
# npm run sim -- --scenario ./scenarios/regressions/quick-ones-alone.yaml --seed 4 --mutant quick-delays-alone
name: quick-ones-alone
summary: messages take 0.5 s to 1.5 s, and the average delay counts only the faster ones
seed: 4
system: controllers
cluster: { nodes: 3 }
network: { latency: 500ms..1.5s }
disk: { latency: 0s }
workload: { clients: 0, rate: 0/s }
duration: 3s
recovery: 0s
properties: [dynamic-threshold]
