name: own-view-overrules-leaders-offline
summary: a known bug
seed: 2
system: controllers
cluster: { nodes: 4, spares: 2, config: { raft: { electionTimeout: 3.191712s, heartbeatTimeout: 2.314013s, reads: read-index, snapshotThreshold: 33, trailingLogs: 0, warnWhenLeaderlessFor: 11.340248s, criticalWhenLeaderlessFor: 15.29987s }, controller: { maxItems: 3 }, discovery: { bootstrapExpect: 4, retry: { min: 952.955ms, max: 2.410111s } } } }
network: { latency: 50ms..200ms, duplicate: 1.0696% }
disk: { latency: 0s..10ms, groupCommit: true }
workload: { clients: 0, rate: 0/s, attemptTimeout: 3.191712s, backoff: 50ms..200ms, queue: 64 }
discovery: { seeds: any, dns: 0..1, registries: 1, lies: 0%..70%, truth: 0s..8s }
duration: 26.274438s
recovery: 0s
faults:
  - { at: 0s, lossy: { node: ctrl2, loss: 52.1964%, for: 594.247ms } }
  - { at: 15.69731s, start: ctrl5 }
  - { at: 16.129917s, join: { node: ctrl5, via: ctrl4 }, by: operator }
  - { at: 18.994133s, join: { node: foreign, via: ctrl2 }, by: operator }
  - { at: 20.839356s, join: { node: ctrl4, via: ctrl1, address: tls:nowhere.lockstep:1280 }, by: operator }
  - { at: 22.074437s, demote: "@follower", via: "@leader", by: operator }
  - { at: 23.274437s, partition: [ [ "@learner" ], [ "@leader" ] ], for: 3.6s }
requests: []
properties: [ converges-in-3s ]
