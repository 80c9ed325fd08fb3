name: unaware-voter-refuses
summary: a known bug
seed: 2
cluster: { nodes: 1, spares: 1, config: { raft: { electionTimeout: 175.16ms, heartbeatTimeout: 131.207ms } } }
network: { latency: 1ms..5ms }
disk: { latency: 1ms..5ms }
workload: { clients: 0, rate: 0/s, keys: 2, attemptTimeout: 175.16ms, backoff: 50ms..200ms }
duration: 24.633512s
recovery: 0s
faults:
  - { at: 144.277ms, start: ctrl2 }
  - { at: 785.749ms, join: { node: ctrl2, as: learner }, by: operator }
  - { at: 4.569177s, diskWipe: { node: "@removed", for: 397.063ms } }
  - { at: 4.569178s, diskWipe: { node: "@removed", for: 457.403ms } }
  - { at: 5.026581s, start: ctrl2 }
  - { at: 5.206662s, isolate: "@leader", for: 1.796734s }
  - { at: 5.34462s, join: { node: ctrl2 }, by: operator }
  - { at: 6.250675s, crash: "@leader", for: 28.419ms }
  - { at: 8.858449s, demote: ctrl2, by: operator }
  - { at: 17.637776s, isolate: "@learner", for: 72.237ms }
  - { at: 17.667724s, promote: "@learner", by: operator }
  - { at: 17.705462s, crash: "@leader", for: 3.500661s }
  - { at: 19.327505s, crash: ctrl1, for: 250.035ms }
  - { at: 20.250015s, diskWipe: { node: "@removed", for: 692.512ms } }
  - { at: 20.250016s, diskWipe: { node: "@removed", for: 685.478ms } }
  - { at: 20.942527s, start: ctrl2 }
  - { at: 20.953433s, isolate: "@leader", for: 308.286ms }
  - { at: 21.600081s, join: { node: ctrl2 }, by: operator }
  - { at: 21.809249s, demote: ctrl2, by: operator }
requests: []
properties: [ leader-returns ]
