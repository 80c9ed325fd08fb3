# yaml-language-server: $schema=../schema/scenario.schema.json
# A leader replicates a forwarded write, loses its disk, and starts another cluster. It refused a late copy of that
# request with NOT_LEADER, so the follower told its client that a write had no effect, which was then committed.
name: write-before-the-wipe
summary: a copy of a forwarded write reaches a former leader that has lost its disk
system: controllers
cluster: { nodes: 3 }
network: { latency: 100ms }
disk: { latency: 1ms }
workload: { clients: 4, rate: 8/s }
duration: 40s
recovery: 0s
faults:
  - { at: 12s, transfer: { to: ctrl1 } }
  - { at: 20250ms, diskWipe: { node: ctrl1, for: 1ms } }
  - { at: 20260ms, init: ctrl1 }
  - { at: 20500ms, redeliver: ctrl1, messages: last }
properties: [refused-has-no-effect]
