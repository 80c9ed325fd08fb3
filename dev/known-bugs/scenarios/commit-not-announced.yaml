name: commit-not-announced
summary: a known bug
seed: 93
system: controllers
cluster: { nodes: 3, config: { raft: { electionTimeout: 3.191712s, heartbeatTimeout: 2.314013s, reads: read-index, snapshotThreshold: 33, trailingLogs: 0, warnWhenLeaderlessFor: 11.340248s, criticalWhenLeaderlessFor: 15.29987s }, controller: { maxItems: 3 }, discovery: { bootstrapExpect: 3, retry: { min: 952.955ms, max: 2.410111s } } } }
network: { latency: 50ms..200ms, duplicate: 1.0696% }
disk: { latency: 0s..10ms, groupCommit: true }
workload: { clients: 0, rate: 0/s, attemptTimeout: 3.191712s, backoff: 50ms..200ms, queue: 64 }
discovery: { seeds: any, dns: 0..1, registries: 1, lies: 0%..70%, truth: 0s..8s }
duration: 29.341715s
recovery: 0s
faults:
  - { at: 11.01145s, demote: ctrl1, by: operator }
  - { at: 12.756497s, slow: { node: ctrl1, latency: 750ms..3s, for: 72.378ms } }
  - { at: 12.820563s, duplicate: { node: ctrl1, rate: 100%, for: 289.51ms } }
  - { at: 12.82454s, isolate: ctrl1, for: 19.931543s }
requests: []
properties: [ controllers-are-prompt ]
