# yaml-language-server: $schema=../schema/scenario.schema.json
# A follower learned in one step that its former leader had been removed and had rejoined with a new disk. It kept using
# the view from the old disk, and no timer discarded that view, because the new disk had never been online.
# npm run sim -- --scenario ./scenarios/regressions/word-of-an-earlier-disk.yaml --seed 8 --mutant word-outlives-its-disk
name: word-of-an-earlier-disk
summary: while a follower is cut off, its leader is removed, wiped and joined again
seed: 8
system: controllers
cluster:
  nodes: 4
  config:
    raft: { heartbeatTimeout: 231.702ms, voteGuard: timeout }
    controller: { heartbeat: { base_timeout: 2.861097s } }
network: { latency: 2.238ms }
disk: { latency: 0s }
workload: { clients: 0, rate: 0/s }
duration: 4s
recovery: 0s
faults:
  - { at: 790ms, pause: { node: '@leader', for: 300ms } }
  - { at: 945ms, isolate: ctrl1, for: 1.6s }
  - { at: 1316ms, remove: ctrl4, by: operator }
  - { at: 1687ms, diskWipe: { node: '@removed', for: 1us } }
  - { at: 2415ms, isolate: ctrl3 }
  - { at: 2415ms, isolate: ctrl4, afterSend: { message: append, n: 5 } }
properties: [word-goes-with-its-leader]
