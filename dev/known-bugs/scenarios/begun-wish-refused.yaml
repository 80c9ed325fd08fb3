name: begun-wish-refused
summary: a known bug
seed: 2
system: controllers
cluster: { nodes: 3, spares: 1, config: { eviction: { after: 5s } } }
network: { latency: 1ms..10ms, order: fifo }
disk: { latency: 0s, groupCommit: true }
workload: { clients: 1, rate: 0/s, keys: 1, attemptTimeout: 5s, backoff: 50ms..200ms }
duration: 13.36132s
recovery: 0s
faults:
  - { at: 0s, start: ctrl4 }
  - { at: 2.25s, demote: ctrl4, by: operator }
  - { at: 8.25s, isolate: ctrl4 }
  - { at: 8.35s, promote: ctrl4, by: operator }
requests:
  - { at: 8.24s, client: client1, put: { key: 0, value: 1 } }
properties: [ refused-wish-changes-nothing ]
