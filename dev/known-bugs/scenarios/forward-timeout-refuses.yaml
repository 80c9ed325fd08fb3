name: forward-timeout-refuses
summary: a known bug
seed: 2
system: controllers
cluster: { nodes: 4, spares: 2, config: { raft: { electionTimeout: 3.191712s, heartbeatTimeout: 2.314013s, reads: read-index, snapshotThreshold: 33, trailingLogs: 0, warnWhenLeaderlessFor: 11.340248s, criticalWhenLeaderlessFor: 15.29987s }, controller: { maxItems: 3 }, discovery: { bootstrapExpect: 4, retry: { min: 952.955ms, max: 2.410111s } } } }
network: { latency: 50ms..200ms, duplicate: 1.0696% }
disk: { latency: 0s..10ms, groupCommit: true }
workload: { clients: 10, rate: 0/s, visits: 1/s, lists: 0.3/s, attemptTimeout: 3.191712s, backoff: 50ms..200ms, queue: 64 }
discovery: { seeds: any, dns: 0..1, registries: 1, lies: 0%..70%, truth: 0s..8s }
duration: 36.994351s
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
  - { at: 25.055277s, join: { node: ctrl4, via: ctrl1, address: tls:nowhere.lockstep:1280 }, by: client8 }
  - { at: 26.290358s, demote: "@follower", via: "@leader", by: operator }
  - { at: 27.490358s, partition: [ [ "@learner" ], [ "@leader" ] ], for: 3.6s }
  - { at: 31.090358s, promote: "@learner", via: "@leader", by: client10 }
  - { at: 32.290358s, after: leader-serving, partition: [ [ "@follower", "@follower" ], [ "@leader", "@follower", "@follower", "@follower", "@follower", "@learner", "@learner" ] ], for: 9.226075s }
requests:
  - { at: 572.392ms, client: client8, put: { key: 3, value: 8000001 } }
  - { at: 2.887824s, client: client4, cas: { key: 2, value: 4000001 } }
  - { at: 4.400843s, client: client5, get: { key: 2 } }
  - { at: 15.067537s, client: client7, cas: { key: 0, expected: 7000001, value: 7000001 } }
  - { at: 17.330915s, client: client3, put: { key: 0, value: 3000001 } }
  - { at: 24.578991s, client: client7, put: { key: 4, value: 7000002 } }
  - { at: 31.821629s, client: client2, put: { key: 3, value: 2000001 } }
properties: [ refused-has-no-effect ]
