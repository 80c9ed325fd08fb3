name: tickets-shrunk
summary: "no-two-customers-have-the-same-ticket, found by a search: both have ticket 1"
system: ../../tickets.ts
seed: 1
steps:
  - { request: ticket, node: ann }
  - { request: ticket, node: bob }
  - { deliver: message, from: ann, to: office, sent: 1, crashAtSave: 1 }
  - { start: office }
  - { deliver: message, from: office, to: ann, sent: 3 }
  - { deliver: message, from: bob, to: office, sent: 2 }
  - { deliver: message, from: office, to: bob, sent: 6 }
properties: [ no-two-customers-have-the-same-ticket ]
