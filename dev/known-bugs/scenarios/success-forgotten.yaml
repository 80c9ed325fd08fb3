name: success-forgotten
summary: a known bug
seed: 68
system: controllers
cluster: { nodes: 3, config: { raft: { electionTimeout: 3.191712s, heartbeatTimeout: 2.314013s, reads: read-index, snapshotThreshold: 4, trailingLogs: 0, warnWhenLeaderlessFor: 11.340248s, criticalWhenLeaderlessFor: 15.29987s }, controller: { maxItems: 3 }, discovery: { bootstrapExpect: 3, retry: { min: 952.955ms, max: 2.410111s } } } }
network: { latency: 50ms..200ms, duplicate: 1.0696% }
disk: { latency: 0s..10ms, groupCommit: true }
workload: { clients: 0, rate: 0/s, attemptTimeout: 3.191712s, backoff: 50ms..200ms, queue: 64 }
discovery: { seeds: any, dns: 0..1, registries: 1, lies: 0%..70%, truth: 0s..8s }
duration: 28.047905s
recovery: 0s
acceptance: [ remove ]
faults:
  - { at: 5.638924s, after: { state: snapshot, within: 1m10.92456s }, transfer: { via: "@follower" }, by: operator }
requests: []
properties: [ lone-request-succeeds ]
