# yaml-language-server: $schema=../schema/scenario.schema.json
# Only one entry is in flight at a time, and clients send requests faster than that allows. A request waits for all
# earlier ones, for longer than the election of a new leader takes.
# npm run sim -- --scenario ./scenarios/false-alarms/overloaded-leader.yaml --seed 1
name: overloaded-leader
summary: clients request more than a leader can replicate with one entry in flight at a time
cluster:
  {
    nodes: 2,
    config:
      { raft: { electionTimeout: 300ms, heartbeatTimeout: 400ms, maxAppendEntries: 1, maxInflight: 1 } },
  }
network: { latency: 20ms }
workload: { clients: 8, rate: 50/s, attemptTimeout: 100ms, mix: { put: 1 } }
duration: 20s
recovery: 0s
properties: [answered]
