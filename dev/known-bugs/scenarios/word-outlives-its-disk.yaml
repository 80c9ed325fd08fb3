name: word-outlives-its-disk
summary: a known bug
seed: 8
system: controllers
cluster: { nodes: 4, config: { raft: { heartbeatTimeout: 231.702ms, voteGuard: timeout }, controller: { heartbeat: { base_timeout: 2.861097s } } } }
network: { latency: 2.238ms }
disk: { latency: 0s }
workload: { clients: 0, rate: 0/s }
duration: 4s
recovery: 0s
faults:
  - { at: 790ms, pause: { node: "@leader", for: 300ms } }
  - { at: 945ms, isolate: ctrl1, for: 1.6s }
  - { at: 1.316s, remove: ctrl4, by: operator }
  - { at: 1.687s, diskWipe: { node: "@removed", for: 1us } }
  - { at: 2.415s, isolate: ctrl3 }
  - { at: 2.415s, isolate: ctrl4, afterSend: { message: append, n: 5 } }
properties: [ word-goes-with-its-leader ]
