# yaml-language-server: $schema=schema/scenario.schema.json
name: contested-logs
summary: leaders fail before they have replicated their entries, and return with them; logs diverge as in figure 8 of the Raft paper
requirements: [S0.3, S0.7]
cluster:
  nodes: 3..5
  config:
    raft:
      electionTimeout: 1s..2s
      heartbeatTimeout: 800ms..1s
      heartbeatInterval: 200ms..400ms
      maxAppendEntries: 1..2
      maxInflight: 1..2
      snapshotThreshold: 2..20
      trailingLogs: 0..4
network: { latency: 100ms..200ms, clientLatency: 1ms..5ms }
workload: { clients: 3, rate: 8/s, keys: 3 }
chaos:
  every: 100ms..1500ms
  lasts: 300ms..4s
  kinds: { crash: 4, isolate: 4, pause: 4, figure8: 2, demote: 4, promote: 4 }
  atLeader: 90%
  armed: 20%
duration: 5m
properties: all
# prettier-ignore
exercise: [
  leader-completeness, state-machine-safety, commit-own-term, truncation-discipline,
  configuration-discipline, log-truncated, configuration-rolled-back, figure-eight, snapshot-in-conflict,
  configurations-raced, changes-raced, isolated-leader-asked
  ]
