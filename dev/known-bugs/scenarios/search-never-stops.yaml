name: search-never-stops
summary: a known bug
seed: 2
system: controllers
cluster: { nodes: 4, spares: 2, config: { raft: { electionTimeout: 3.191712s, heartbeatTimeout: 2.314013s, reads: read-index, snapshotThreshold: 33, trailingLogs: 0, warnWhenLeaderlessFor: 11.340248s, criticalWhenLeaderlessFor: 15.29987s }, controller: { maxItems: 3 }, discovery: { bootstrapExpect: 4, retry: { min: 952.955ms, max: 2.410111s } } } }
network: { latency: 50ms..200ms, duplicate: 1.0696% }
disk: { latency: 0s..10ms, groupCommit: true }
workload: { clients: 10, rate: 0/s, visits: 1/s, lists: 0.3/s, attemptTimeout: 3.191712s, backoff: 50ms..200ms, queue: 64 }
discovery: { seeds: any, dns: 0..1, registries: 1, lies: 0%..70%, truth: 0s..8s }
duration: 28.418402s
recovery: 0s
faults:
  - { at: 0s, after: leader-serving, partition: [ [ ctrl2, ctrl3 ], [ ctrl1, ctrl4, ctrl5 ] ], for: 9.226075s }
  - { at: 9.226075s, after: leader-serving, isolate: "@leader", for: 17.632141s }
  - { at: 26.017271s, start: ctrl6 }
  - { at: 26.017271s, after: { state: join-finding-state, within: 11.514519s }, isolate: "@actor", for: 323us }
  - { at: 26.017271s, after: { state: leader-serving, delay: 400ms, within: 3.838173s }, join: { node: ctrl6, via: ctrl1 }, by: operator }
  - { at: 26.017271s, after: { state: leader-serving, within: 3.838173s }, remove: ctrl6, via: "@leader", by: operator }
requests:
  - { at: 13.974395s, client: client1, cas: { key: 4, value: 1000001 } }
  - { at: 19.726593s, client: client5, get: { key: 2 } }
properties: [ no-needless-messages ]
