# yaml-language-server: $schema=../schema/scenario.schema.json
# All members restart with long logs. The new leader soon has its log replicated, and then applies it from the beginning; a
# request that arrived in between waits for both.
# npm run sim -- --scenario ./scenarios/false-alarms/replay-after-backlog.yaml --seed 1
name: replay-after-backlog
summary: a request reaches a restarted leader that still replicates its log, and has yet to apply all of it
system: raft
cluster:
  nodes: 3
  config:
    raft:
      electionTimeout: 150ms
      heartbeatTimeout: 200ms
      heartbeatInterval: 60ms
      maxAppendEntries: 1
      snapshotThreshold: 2000
      maxApplyBatch: 1
      applyDelay: 7ms
network: { latency: 1ms..4ms }
workload: { clients: 8, rate: 40/s, attemptTimeout: 500ms, backoff: 10ms..20ms }
duration: 32s
recovery: 10s
faults:
  - { at: 24s, crash: ctrl1, for: 1100ms }
  - { at: 25s, crash: ctrl2, for: 100ms }
  - { at: 25s, crash: ctrl3, for: 10s }
properties: [answered]
