# yaml-language-server: $schema=../schema/scenario.schema.json
# A later leader received the same change request again, and did not know what an earlier leader had already done for
# it. Its rejection counted as definite. If more than one leader has received the request, the response must be TIMEOUT,
# which means that the outcome is unknown.
# npm run sim -- --scenario ./scenarios/regressions/one-wish-two-leaders.yaml --seed 2 --mutant later-leader-speaks-for-earlier
name: one-wish-two-leaders
summary: a leader steps down while it promotes a learner; the next leader evicts the learner and refuses the request
seed: 2
system: controllers
cluster:
  {
    nodes: 4,
    spares: 2,
    config:
      { eviction: { after: 4s }, raft: { electionTimeout: 1s, heartbeatTimeout: 1s, voteGuard: timeout } },
  }
network: { latency: 50ms..200ms, clientLatency: 1ms }
disk: { latency: 0s }
workload: { clients: 1, rate: 0/s, attemptTimeout: 60s }
duration: 32s
recovery: 0s
faults:
  - { at: 0s, start: ctrl5 }
  - { at: 12s, transfer: { to: ctrl1 } }
  - { at: 15s, demote: ctrl5 }
  # Here a definite rejection is correct, because ctrl6 has never existed.
  - { at: 17s, promote: ctrl6 }
  - { at: 20s, promote: ctrl5 }
  - { at: 20.1s, partition: [[ctrl1], [ctrl2, ctrl3, ctrl4, ctrl5]], oneWay: true, for: 10s }
  - { at: 20.6s, crash: ctrl5 }
properties: [refused-wish-changes-nothing]
