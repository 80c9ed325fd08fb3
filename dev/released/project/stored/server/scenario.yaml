name: server-system-shrunk
summary: "no-ticket-is-given-twice as in server-system, seed 1: ticket 1 was given twice"
system: ../../server-system.ts
network: { latency: 1ms, order: fifo }
disk: { latency: 0s }
duration: 5s
recovery: 0s
faults:
  - { at: 3s, crash: server, for: 1us }
requests:
  - { at: 0s, node: ann, body: { url: http://server:8080 } }
  - { at: 4.1s, node: ann, body: { url: http://server:8080 } }
properties: [ no-ticket-is-given-twice ]
