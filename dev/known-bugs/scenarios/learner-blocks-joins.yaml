name: learner-blocks-joins
summary: a known bug
seed: 1
system: controllers
cluster: { nodes: 4, spares: 2, config: { raft: { electionTimeout: 3.191712s, heartbeatTimeout: 2.314013s, reads: read-index, snapshotThreshold: 33, trailingLogs: 0, warnWhenLeaderlessFor: 11.340248s, criticalWhenLeaderlessFor: 15.29987s }, controller: { maxItems: 3 }, discovery: { bootstrapExpect: 4, retry: { min: 952.955ms, max: 2.410111s } } } }
network: { latency: 50ms..200ms, duplicate: 1.0696% }
disk: { latency: 0s..10ms, groupCommit: true }
workload: { clients: 10, rate: 0/s, visits: 1/s, lists: 0.3/s, attemptTimeout: 3.191712s, backoff: 50ms..200ms, queue: 64 }
discovery: { seeds: any, dns: 0..1, registries: 1, lies: 0%..70%, truth: 0s..8s }
duration: 1m25.442061s
recovery: 0s
faults:
  - { at: 1m23.44206s, after: { state: disk-expendable, within: 1ms }, diskWipe: { node: ctrl6, for: 1s } }
  - { at: 1m24.325959s, demote: ctrl1, by: operator }
  - { at: 1m24.609538s, demote: ctrl6, by: operator }
  - { at: 1m24.700638s, slow: { node: ctrl3, latency: 0s..761.58ms, for: 6.18859s } }
  - { at: 1m24.844487s, partition: [ [ ctrl3, ctrl2 ], [ ctrl1, ctrl4, ctrl5, ctrl6 ] ], for: 11.367646s }
  - { at: 1m25.44206s, after: { state: leader-serving, within: 28.180685s }, join: { node: ctrl6, via: "@leader" }, by: client9 }
  - { at: 1m25.44206s, after: { state: vote, within: 28.180685s }, join: { node: ctrl6, via: "@actor" }, by: operator }
requests:
  - { at: 1.065473s, client: client8, put: { key: 3, value: 8000001 } }
  - { at: 3.380905s, client: client4, cas: { key: 2, value: 4000001 } }
  - { at: 4.893924s, client: client5, get: { key: 2 } }
  - { at: 15.560618s, client: client7, cas: { key: 0, expected: 7000001, value: 7000001 } }
  - { at: 17.823996s, client: client3, put: { key: 0, value: 3000001 } }
  - { at: 25.072072s, client: client7, put: { key: 4, value: 7000002 } }
  - { at: 32.31471s, client: client2, put: { key: 3, value: 2000001 } }
  - { at: 46.757834s, client: client1, cas: { key: 4, value: 1000001 } }
  - { at: 52.510032s, client: client5, get: { key: 2 } }
  - { at: 1m8.506544s, client: client1, get: { key: 0 } }
  - { at: 1m9.106594s, client: client8, get: { key: 2 } }
  - { at: 1m18.535514s, client: client4, get: { key: 2 } }
  - { at: 1m19.30534s, client: client3, put: { key: 2, value: 3000002 } }
properties: [ join-refusals-are-true ]
