# yaml-language-server: $schema=../schema/scenario.schema.json
# The leader's disk hangs while its network works. The leader sends no responses until its save completes, and another
# node becomes the leader in the meantime.
# npm run sim -- --scenario ./scenarios/false-alarms/hung-disk.yaml --seed 1
name: hung-disk
summary: the disk of the leader hangs while its network works
cluster: { nodes: 3 }
workload: { clients: 1, rate: 2/s }
duration: 3m
faults:
  - { at: 20s, diskSlow: { node: '@leader', latency: 2m, for: 2m } }
properties: [answered]
