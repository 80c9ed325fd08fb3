name: response-of-earlier-member
summary: a known bug
seed: 1
system: controllers
cluster: { nodes: 2, spares: 2, config: { raft: { electionTimeout: 3.191712s, heartbeatTimeout: 2.314013s, reads: read-index, snapshotThreshold: 33, trailingLogs: 0, warnWhenLeaderlessFor: 11.340248s, criticalWhenLeaderlessFor: 15.29987s }, controller: { maxItems: 3 }, discovery: { bootstrapExpect: 2, retry: { min: 952.955ms, max: 2.410111s } } } }
network: { latency: 50ms..200ms, duplicate: 1.0696% }
disk: { latency: 0s..10ms, groupCommit: true }
workload: { clients: 10, rate: 0/s, visits: 1/s, lists: 0.3/s, attemptTimeout: 3.191712s, backoff: 50ms..200ms, queue: 64 }
discovery: { seeds: any, dns: 0..1, registries: 1, lies: 0%..70%, truth: 0s..8s }
duration: 1m18.007401s
recovery: 0s
faults:
  - { at: 3.897192s, lossy: { node: ctrl1, loss: 52.1964%, for: 594.247ms } }
  - { at: 19.594502s, start: ctrl3 }
  - { at: 20.027109s, join: { node: ctrl3, via: ctrl2 }, by: operator }
  - { at: 22.891325s, join: { node: foreign, via: ctrl1 }, by: operator }
  - { at: 25.971629s, demote: ctrl1, via: "@leader", by: operator }
  - { at: 30.771629s, promote: ctrl1, via: "@leader", by: client10 }
  - { at: 1m2.081165s, after: { state: timeout-now, delay: 130.266ms, within: 34.828185s }, join: { node: "@peer", via: ctrl3 }, by: operator }
  - { at: 1m2.724296s, after: { state: vote-request, within: 59.615016s }, slow: { node: "@actor", latency: 2s..8s, for: 406.341ms } }
  - { at: 1m3.204178s, after: leader-serving, partition: [ [ ctrl1 ], [ ctrl2, ctrl3, ctrl4 ] ], for: 8.524009s }
  - { at: 1m9.594875s, after: { state: sync-request, within: 20.100438s }, slow: { link: { from: "@peer", to: "@actor" }, latency: 750ms..3s, for: 289.51ms } }
  - { at: 1m9.594875s, after: { state: sync-request, within: 20.100438s }, duplicate: { link: { from: "@peer", to: "@actor" }, rate: 100%, for: 289.51ms } }
  - { at: 1m9.888584s, after: { state: leader-serving, within: 3.808158s }, remove: ctrl3, via: "@leader", by: operator }
  - { at: 1m9.888584s, after: { state: removal-committed, delay: 699.306ms, within: 4.608158s }, join: { node: "@peer", as: learner, via: "@leader", address: tls:nowhere.lockstep:1280 }, by: operator }
  - { at: 1m13.696742s, diskWipe: { node: ctrl3, for: 297.309ms } }
  - { at: 1m17.161611s, remove: ctrl3, by: operator }
  - { at: 1m17.465235s, after: { state: addition-proposed, delay: 15.07ms, within: 5.133403s }, redeliver: "@actor", messages: last }
requests:
  - { at: 253.663ms, client: client8, put: { key: 3, value: 8000001 } }
  - { at: 2.569095s, client: client4, cas: { key: 2, value: 4000001 } }
  - { at: 4.082114s, client: client5, get: { key: 2 } }
  - { at: 14.748808s, client: client7, cas: { key: 0, expected: 7000001, value: 7000001 } }
  - { at: 17.012186s, client: client3, put: { key: 0, value: 3000001 } }
  - { at: 24.260262s, client: client7, put: { key: 4, value: 7000002 } }
  - { at: 31.5029s, client: client2, put: { key: 3, value: 2000001 } }
  - { at: 45.946024s, client: client1, cas: { key: 4, value: 1000001 } }
  - { at: 51.698222s, client: client5, get: { key: 2 } }
  - { at: 1m7.694734s, client: client1, get: { key: 0 } }
  - { at: 1m8.294784s, client: client8, get: { key: 2 } }
  - { at: 1m17.723704s, client: client4, get: { key: 2 } }
properties: [ ignores-other-incarnations ]
