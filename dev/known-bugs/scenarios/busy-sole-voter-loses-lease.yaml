name: busy-sole-voter-loses-lease
summary: a known bug
seed: 1
cluster: { nodes: 1, config: { raft: { electionTimeout: 100ms, heartbeatTimeout: 200ms } } }
network: { latency: 100us }
disk: { latency: 20ms }
workload: { clients: 4, rate: 0/s }
duration: 11.908225s
recovery: 0s
faults:
  - { at: 500ms, diskSlow: { node: ctrl1, latency: 200ms, for: 9s } }
requests:
  - { at: 0s, client: client4, put: { key: 0, value: 8000001 } }
  - { at: 0s, client: client2, put: { key: 0, value: 3000001 } }
  - { at: 29.206ms, client: client1, put: { key: 0, value: 2000001 } }
  - { at: 506.124ms, client: client2, put: { key: 1, value: 3000004 } }
  - { at: 720.412ms, client: client4, put: { key: 4, value: 8000002 } }
  - { at: 1.043915s, client: client1, put: { key: 4, value: 2000002 } }
  - { at: 1.128639s, client: client3, put: { key: 4, value: 4000003 } }
  - { at: 1.317418s, client: client2, put: { key: 0, value: 3000005 } }
  - { at: 1.803516s, client: client1, put: { key: 2, value: 2000003 } }
  - { at: 1.940006s, client: client2, put: { key: 1, value: 3000006 } }
properties: [ leader-returns ]
