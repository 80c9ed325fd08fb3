name: stale-read
summary: a suspended leader wakes up and serves a read
seed: 1
cluster:
  nodes: 3
  config: { raft: { reads: lease } }
workload: { clients: 2, rate: 0/s }
duration: 1m
faults:
  - { at: 10s, transfer: { to: ctrl1 } }
  - { at: 20s, suspend: { node: ctrl1, for: 10s } }
  - { at: 20s, isolate: ctrl1, for: 12s }
requests:
  - { at: 15s, client: client1, put: { key: 0, value: 1 } }
  - { at: 15s, client: client2, get: { key: 0 } }
  - { at: 21s, client: client1, put: { key: 0, value: 2 } }
  - { at: 30.1s, client: client2, get: { key: 0 } }
properties: [linearizable]
