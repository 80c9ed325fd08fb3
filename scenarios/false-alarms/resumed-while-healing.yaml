# yaml-language-server: $schema=../schema/scenario.schema.json
# A leader is paused while it saves a membership change. It completes that step when recovery starts, after the links
# have healed but before the monitors are notified. The node that was isolated correctly lists the others as online.
# npm run sim -- --scenario ./scenarios/false-alarms/resumed-while-healing.yaml --seed 14
name: resumed-while-healing
summary: a paused leader applies a change of members at the moment at which all links heal
system: controllers
cluster: { nodes: 5 }
network: { latency: 10ms..100ms }
disk: { latency: 10ms }
duration: 18s
recovery: 5s
faults:
  - { at: 11s, demote: ctrl4, by: operator }
  - { at: 11.055s, pause: { node: '@leader', for: 1m } }
  - { at: 14s, isolate: '@follower', for: 1m }
properties: [converges-in-3s]
