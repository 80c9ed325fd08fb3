name: brief-leaders-forgotten
summary: a known bug
seed: 84
system: controllers
cluster: { nodes: 3, config: { raft: { electionTimeout: 3.191712s, heartbeatTimeout: 2.314013s, reads: read-index, snapshotThreshold: 33, trailingLogs: 0, warnWhenLeaderlessFor: 11.340248s, criticalWhenLeaderlessFor: 15.29987s }, controller: { maxItems: 3 }, discovery: { bootstrapExpect: 3, retry: { min: 952.955ms, max: 2.410111s } } } }
network: { latency: 50ms..200ms, duplicate: 1.0696% }
disk: { latency: 0s..10ms, groupCommit: true }
workload: { clients: 0, rate: 0/s, attemptTimeout: 3.191712s, backoff: 50ms..200ms, queue: 64 }
discovery: { seeds: any, dns: 0..1, registries: 1, lies: 0%..70%, truth: 0s..8s }
duration: 47.515645s
recovery: 0s
faults:
  - { at: 0s, after: elected, crash: "@actor", for: 10.516928s, afterSave: 1 }
  - { at: 5.974349s, after: elected, slow: { node: "@actor", latency: 750ms..3s, for: 8.218912s } }
  - { at: 12.670955s, after: elected, crash: "@actor", for: 3.694451s, afterSave: 1 }
  - { at: 15.562099s, after: elected, slow: { node: "@actor", latency: 750ms..3s, for: 7.689s } }
  - { at: 21.021474s, after: elected, slow: { node: "@actor", latency: 750ms..3s, for: 8.809427s } }
  - { at: 29.186545s, after: elected, slow: { node: "@actor", latency: 750ms..3s, for: 7.694684s } }
requests: []
properties: [ brief-leaders-are-named ]
