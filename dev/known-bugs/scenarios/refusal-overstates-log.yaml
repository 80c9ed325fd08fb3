name: refusal-overstates-log
summary: a known bug
seed: 69
system: controllers
cluster: { nodes: 4, spares: 2, config: { raft: { electionTimeout: 3.191712s, heartbeatTimeout: 2.314013s, reads: read-index, snapshotThreshold: 33, trailingLogs: 0, warnWhenLeaderlessFor: 11.340248s, criticalWhenLeaderlessFor: 15.29987s }, controller: { maxItems: 3 }, discovery: { bootstrapExpect: 4, retry: { min: 952.955ms, max: 2.410111s } } } }
network: { latency: 50ms..200ms, duplicate: 1.0696% }
disk: { latency: 0s..10ms, groupCommit: true }
workload: { clients: 0, rate: 0/s, attemptTimeout: 3.191712s, backoff: 50ms..200ms, queue: 64 }
discovery: { seeds: any, dns: 0..1, registries: 1, lies: 0%..70%, truth: 0s..8s }
duration: 23.316682s
recovery: 0s
faults:
  - { at: 0s, lossy: { link: { from: ctrl3, to: ctrl2 }, loss: 51.5139%, for: 2.043621s } }
  - { at: 121.665ms, isolate: ctrl2, clients: true, for: 1.362766s }
  - { at: 318.729ms, lossy: { node: ctrl3, loss: 67.3469%, for: 2.204006s } }
  - { at: 361.97ms, crash: "@follower", for: 1.061856s }
  - { at: 4.215921s, lossy: { node: ctrl2, loss: 52.1964%, for: 594.247ms } }
  - { at: 19.913231s, start: ctrl5 }
  - { at: 20.345838s, join: { node: ctrl5, via: ctrl4 }, by: operator }
  - { at: 23.210054s, join: { node: foreign, via: ctrl2 }, by: operator }
requests: []
properties: [ catch-up-is-prompt ]
