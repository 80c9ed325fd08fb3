# yaml-language-server: $schema=../schema/scenario.schema.json
# Figure 8 of the Raft paper (section 5.4.2): a leader must not commit an entry of an earlier term just because a majority
# has stored it. With the known bug, the run takes these steps; the paper's S1 is ctrl2, and S5 is ctrl1.
# (a) ctrl2 leads term 2, and is isolated as it sends its first entry, so no other node has its entries.
# (b) ctrl1 leads term 3, and is isolated in the same way. Later it leads term 4, with other entries at the same positions.
# (c) ctrl2 leads term 5, sends ctrl3 its entries of term 2, commits the one at index 4, and is isolated.
# (d) ctrl1, whose last entry is of term 4, wins term 6 with ctrl3's vote, although it lacks the committed entry.
# npm run sim -- --scenario ./scenarios/regressions/figure-8.yaml --seed 2 --mutant commit-old-term
name: figure-8
summary: a leader commits an entry of an earlier term, and the next one lacks it
seed: 2
cluster:
  nodes: 3
  config:
    raft: { electionTimeout: 400ms, heartbeatTimeout: 490ms, maxAppendEntries: 1, maxInflight: 1 }
network: { order: fifo }
workload: { clients: 2, rate: 0/s }
duration: 10s
recovery: 0s
faults:
  - { at: 0s, isolate: ctrl1, for: 1.5s, afterSend: { message: append, n: 1 } }
  - { at: 0s, isolate: ctrl2, for: 2.3s, afterSend: { message: append, n: 1 } }
  - { at: 2s, isolate: ctrl1, for: 600ms, afterSend: { message: append, n: 1 } }
  - { at: 3s, isolate: ctrl2, afterSend: { message: append, n: 8 } }
  # The correct code has committed nothing by now. Another election after a commit exercises the property.
  - { at: 5s, heal: all }
  - { at: 7s, isolate: '@leader' }
requests:
  - { at: 700ms, client: client2, put: { key: 0, value: 2000006 } }
  - { at: 1s, client: client1, put: { key: 1, value: 1000011 } }
properties: [leader-completeness]
