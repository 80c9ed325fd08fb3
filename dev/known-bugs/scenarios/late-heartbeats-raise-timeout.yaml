name: late-heartbeats-raise-timeout
summary: a known bug
seed: 56
system: controllers
cluster: { nodes: 3, config: { raft: { electionTimeout: 3.191712s, heartbeatTimeout: 2.314013s, reads: read-index, snapshotThreshold: 33, trailingLogs: 0, warnWhenLeaderlessFor: 11.340248s, criticalWhenLeaderlessFor: 15.29987s }, controller: { maxItems: 3 }, discovery: { bootstrapExpect: 3, retry: { min: 952.955ms, max: 2.410111s } } } }
network: { latency: 50ms..200ms, duplicate: 1.0696% }
disk: { latency: 0s..10ms, groupCommit: true }
workload: { clients: 0, rate: 0/s, attemptTimeout: 3.191712s, backoff: 50ms..200ms, queue: 64 }
discovery: { seeds: any, dns: 0..1, registries: 1, lies: 0%..70%, truth: 0s..8s }
duration: 45.272415s
recovery: 0s
faults:
  - { at: 0s, after: elected, crash: "@actor", for: 5.749743s }
  - { at: 3.642186s, after: elected, slow: { node: "@actor", latency: 750ms..3s, for: 8.018614s } }
  - { at: 9.021782s, after: elected, crash: "@actor", for: 6.597923s }
  - { at: 14.573448s, after: elected, slow: { node: "@actor", latency: 750ms..3s, for: 10.281289s } }
  - { at: 24.547917s, after: elected, crash: "@actor", for: 8.056091s }
  - { at: 31.242975s, after: elected, slow: { node: "@actor", latency: 750ms..3s, for: 5.416435s } }
requests: []
properties: [ dynamic-threshold ]
