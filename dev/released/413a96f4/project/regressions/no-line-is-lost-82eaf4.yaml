name: ledgers-shrunk
summary: "no-line-is-lost as in ledgers, seed 1: line 1 was written twice"
system: ../ledgers.ts
seed: 1
network: { latency: 100us, order: fifo }
disk: { latency: 0s }
ackDelay: 40ms
diskModel: posix
duration: 1s
recovery: 10s
maxRecovery: 1h
maxClockJump: 24h
faults:
  - { at: 0s, crash: ledger, afterSend: { n: 2 } }
requests:
  - { at: 100ms, node: ann, body: { method: POST, url: http://ledger:8080 } }
  - { at: 200ms, node: ann, body: { method: POST, url: http://ledger:8080 } }
  - { at: 200ms, node: ann, body: { method: POST, url: http://ledger:8080 } }
properties: [ no-line-is-lost ]
shrunkWith: { simulator: 4a829346e37adcd2, property: no-line-is-lost }
