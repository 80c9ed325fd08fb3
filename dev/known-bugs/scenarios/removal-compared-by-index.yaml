name: removal-compared-by-index
summary: a known bug
seed: 1
cluster: { nodes: 4, config: { raft: { electionTimeout: 1s, heartbeatTimeout: 1s } } }
network: { latency: 1ms }
disk: { latency: 0s }
workload: { clients: 3, rate: 0/s, patience: 300ms }
duration: 30s
recovery: 0s
faults:
  - { at: 5s, transfer: { to: ctrl1 } }
  - { at: 8s, isolate: ctrl1, for: 15s }
  - { at: 8.2s, demote: ctrl2, by: operator }
  - { at: 15s, remove: ctrl1, by: operator }
requests:
  - { at: 8.1s, client: client1, put: { key: 1, value: 1 } }
  - { at: 8.1s, client: client2, put: { key: 1, value: 2 } }
  - { at: 8.1s, client: client3, put: { key: 1, value: 3 } }
properties: [ removal-is-final ]
