# yaml-language-server: $schema=../schema/scenario.schema.json
# The leader's response to a synchronisation request had no timestamp, unlike its heartbeats, so an older heartbeat that
# arrived after the response reverted it.
# npm run sim -- --scenario ./scenarios/regressions/heartbeat-overtaken.yaml --seed 9 --mutant heartbeat-undoes-answer
name: heartbeat-overtaken
summary: a controller that asks its leader for a peer's status gets the answer first, and an older heartbeat after it
seed: 9
system: controllers
cluster: { nodes: 5 }
network: { latency: 50ms..200ms }
disk: { latency: 0s }
workload: { clients: 0, rate: 0/s }
duration: 12s
recovery: 0s
faults:
  - { at: 8s, isolate: '@follower' }
properties: [newest-word]
