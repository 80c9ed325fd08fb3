name: forgetful-voters-shrunk
summary: "one-vote-per-term as in forgetful-voters, seed 2: a votes for c in term 2, in which it has already
  voted for b."
system: ../forgetful-voters.ts
seed: 7
network: { latency: 13ms, order: fifo }
disk: { latency: 0s }
duration: 2s
recovery: 0s
faults:
  - { at: 400ms, after: { state: leader-serving, delay: 620ms }, crash: "@actor", for: 1us }
  - { at: 1s, after: voted, crash: "@actor", for: 1us }
properties: [ one-vote-per-term ]
shrunkWith: { simulator: 081a61916797a222, property: one-vote-per-term, nearby: 3/20 }
