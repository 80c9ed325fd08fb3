# yaml-language-server: $schema=../schema/scenario.schema.json
# Appends that overtake each other bring an entry or two before one is refused. The leader then sent its whole window again,
# so that each entry cost over a hundred messages and answers. A refusal must narrow the window.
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
