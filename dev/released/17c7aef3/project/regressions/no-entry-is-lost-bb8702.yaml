name: journals-shrunk
summary: "no-entry-is-lost as in journals, seed 1: entry 9 was written three times"
system: ../journals.ts
seed: 1
network: { latency: 100us, order: fifo }
disk: { latency: 0s }
duration: 5s
recovery: 5s
maxRecovery: 5s
faults:
  - { at: 3s, crash: two }
requests:
  - { at: 100us, node: ann, body: { method: POST, url: http://one:8080 } }
  - { at: 400us, node: ann, body: { method: POST, url: http://two:8080 } }
  - { at: 5s, node: ann, body: { method: POST, url: http://two:8080 } }
properties: [ no-entry-is-lost ]
shrunkWith: { simulator: 9a0a44e2a2ea4f08, property: no-entry-is-lost }
