# yaml-language-server: $schema=../schema/scenario.schema.json
# With many small messages in flight, each late rejection made the leader resend the whole pipeline, which caused as
# many new rejections, until the nodes did nothing else. A rejection from before the current pipeline must be ignored.
# npm run sim -- --scenario ./scenarios/regressions/storm-of-refusals.yaml --seed 1 --mutant late-refusals-heeded
name: storm-of-refusals
summary: an isolated follower has to catch up with many entries, one per message, that overtake each other
cluster:
  {
    nodes: 3,
    config:
      { raft: { electionTimeout: 500ms, heartbeatTimeout: 500ms, maxAppendEntries: 1, maxInflight: 100 } },
  }
network: { latency: 5ms..21ms }
disk: { latency: 0s }
workload: { clients: 10, rate: 100/s, mix: { put: 1 } }
duration: 15s
recovery: 0s
faults:
  - { at: 8s, isolate: '@follower', for: 5s }
properties: [refusals-move-back]
