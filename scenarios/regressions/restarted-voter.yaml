# yaml-language-server: $schema=../schema/scenario.schema.json
# A restarted voter ignores a request for its pre-vote during its vote guard, and its own log is too short to win. If
# the other voter does not ask again, the connected majority has no leader for one to two election timeouts.
# npm run sim -- --scenario ./scenarios/regressions/restarted-voter.yaml --seed 1 --mutant candidate-asks-once
name: restarted-voter
summary: a lagging voter restarts just as the only electable one asks for pre-votes
system: controllers
cluster:
  nodes: 3
  config: { raft: { heartbeatTimeout: 1s, electionTimeout: 5s } }
workload: { clients: 0, rate: 0/s }
duration: 35s
recovery: 0s
faults:
  - { at: 13s, transfer: { to: ctrl1 } }
  - { at: 15s, crash: ctrl3 }
  - { at: 20s, crash: ctrl1 }
  - { at: 20s, after: vote, restart: ctrl3 }
objectives: { measures: { failoverWithMajorityMs: { max: 4s } } }
properties: [candidates-ask-again]
