# yaml-language-server: $schema=../schema/scenario.schema.json
# A promotion that had already started (the learner was staging) was rejected with a definite error when an eviction
# interrupted it. It may already have had an effect, so the response must be TIMEOUT, which means that the outcome is
# unknown.
# npm run sim -- --scenario ./scenarios/regressions/begun-then-refused.yaml --seed 2 --mutant begun-wish-refused
name: begun-then-refused
summary: a learner that is being promoted goes silent and is evicted, and the promotion is refused as if it had changed nothing
seed: 2
system: controllers
cluster: { nodes: 3, spares: 1, config: { eviction: { after: 5s } } }
network: { order: fifo }
disk: { latency: 0s }
workload: { clients: 1, rate: 0/s }
duration: 15s
recovery: 0s
faults:
  - { at: 0s, start: ctrl4 }
  - { at: 2.25s, demote: ctrl4 }
  - { at: 8.25s, isolate: ctrl4 }
  - { at: 8.35s, promote: ctrl4 }
requests:
  - { at: 8.24s, client: client1, put: { key: 0, value: 1 } }
properties: [refused-wish-changes-nothing]
