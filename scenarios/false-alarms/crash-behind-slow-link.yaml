# yaml-language-server: $schema=../schema/scenario.schema.json
# A link stays slow, so the leader lengthens its timeout. The follower's last heartbeat arrives 2.5 s after its crash,
# and until then the leader cannot tell it from a running controller.
# npm run sim -- --scenario ./scenarios/false-alarms/crash-behind-slow-link.yaml --seed 1
name: crash-behind-slow-link
summary: a follower crashes while its link to the leader has been slow for half a minute
system: controllers
cluster: { nodes: 3 }
workload: { clients: 0, rate: 0/s }
duration: 60s
recovery: 0s
faults:
  - { at: 12s, transfer: { to: ctrl1 } }
  - { at: 15s, slow: { link: { from: ctrl3, to: ctrl1 }, latency: 2500ms, for: 35s } }
  - { at: 45s, crash: ctrl3 }
properties: [converges-in-3s]
