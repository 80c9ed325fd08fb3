# yaml-language-server: $schema=../schema/scenario.schema.json
# A log that accepts 30 entries per second has a backlog after a slow period. Clients retry the requests that have no
# response yet. Because each retry added another entry, the backlog never cleared: a minute later, sessions still
# expired before they were used.
# npm run sim -- --scenario ./scenarios/regressions/retries-outrun-the-log.yaml --seed 1 --mutant repeats-fill-the-log
name: retries-outrun-the-log
summary: clients repeat their requests sooner than a slow log can answer them
cluster: { nodes: 3, config: { raft: { maxAppendEntries: 1, maxInflight: 1 } } }
network: { latency: 15ms }
workload: { clients: 30, rate: 20/s, mix: { put: 1 }, attemptTimeout: 175ms }
duration: 20s
faults:
  - { at: 5s, slow: { node: '@leader', latency: 100ms, for: 10s } }
properties: [recovers]
