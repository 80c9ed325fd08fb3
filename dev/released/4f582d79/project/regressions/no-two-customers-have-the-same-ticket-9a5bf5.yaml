name: tickets-shrunk
summary: "no-two-customers-have-the-same-ticket as in tickets, seed 37: both have ticket 3"
system: ../tickets.ts
seed: 37
network: { latency: 1ms, order: fifo }
disk: { latency: 0s }
duration: 1s
recovery: 0s
faults:
  - { at: 0s, crash: office, for: 1us, afterSend: { n: 1 } }
requests:
  - { at: 0s, node: bob, body: ticket }
  - { at: 100ms, node: ann, body: ticket }
properties: [ no-two-customers-have-the-same-ticket ]
shrunkWith: { simulator: 8a6378845d06bbdb, property: no-two-customers-have-the-same-ticket }
