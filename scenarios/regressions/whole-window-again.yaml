# yaml-language-server: $schema=../schema/scenario.schema.json
# When appends are reordered, only one or two entries are accepted before an append is rejected. The leader then resent
# its whole window, so each entry cost over a hundred requests and responses. A rejection must shrink the window.
# npm run sim -- --scenario ./scenarios/regressions/whole-window-again.yaml --seed 1 --mutant window-never-narrows
name: whole-window-again
summary: a follower catches up through a wide window of single entries, on a fast network that reorders them
cluster:
  {
    nodes: 3,
    config:
      {
        raft:
          {
            electionTimeout: 500ms,
            heartbeatTimeout: 500ms,
            maxAppendEntries: 1,
            maxInflight: 300,
            snapshotThreshold: 8192,
          },
      },
  }
network: { latency: 200us..2ms }
disk: { latency: 0s }
workload: { clients: 10, rate: 100/s, mix: { put: 1 } }
duration: 13s
recovery: 0s
faults:
  - { at: 2s, isolate: '@follower', for: 9s }
properties: []
