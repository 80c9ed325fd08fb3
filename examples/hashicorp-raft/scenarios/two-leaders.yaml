# hashicorp/raft 1.7.3 elects two leaders in one term: https://github.com/hashicorp/raft/issues/695.
# @rohanpadhye has reported this bug, which was found with Antithesis.
name: two-leaders
summary: a heartbeat raises the term of a candidate, which then wins with a vote from the term before
system: ../system.ts
seed: 1
network: { latency: 50ms, order: fifo }
disk: { latency: 1ms }
duration: 20s
recovery: 0s
faults:
  # The others stand still, so raft1 is the candidate of term 2.
  - { at: 500ms, suspend: { node: raft2, for: 6s } }
  - { at: 500ms, suspend: { node: raft3, for: 6s } }
  # The vote of raft2 is held back, and that of raft3 is lost.
  - { at: 6675ms, clog: { link: { from: raft2, to: raft1 }, for: 10425ms } }
  - { at: 6675ms, cut: { from: raft3, to: raft1, for: 9775ms } }
  # Only the timer of raft3 runs, so it wins term 3.
  - { at: 7s, suspend: { node: raft1, for: 9s } }
  - { at: 7s, suspend: { node: raft2, for: 9s } }
  # The link to raft1 is open just long enough for a heartbeat. Then the old vote arrives.
  - { at: 17050ms, cut: { from: raft3, to: raft1, for: 2s } }
