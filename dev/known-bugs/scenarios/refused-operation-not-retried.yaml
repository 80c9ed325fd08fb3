name: refused-operation-not-retried
summary: a known bug
seed: 1
system: controllers
cluster: { nodes: 4, spares: 2, config: { raft: { electionTimeout: 3.191712s, heartbeatTimeout: 2.314013s, reads: read-index, snapshotThreshold: 33, trailingLogs: 0, warnWhenLeaderlessFor: 11.340248s, criticalWhenLeaderlessFor: 15.29987s }, controller: { maxItems: 3 }, discovery: { bootstrapExpect: 4, retry: { min: 952.955ms, max: 2.410111s } } } }
network: { latency: 50ms..200ms, duplicate: 1.0696% }
disk: { latency: 0s..10ms, groupCommit: true }
workload: { clients: 10, rate: 0/s, visits: 1/s, lists: 0.3/s, attemptTimeout: 3.191712s, backoff: 50ms..200ms, queue: 64 }
discovery: { seeds: any, dns: 0..1, registries: 1, lies: 0%..70%, truth: 0s..8s }
duration: 1m14.812001s
recovery: 0s
faults:
  - { at: 0s, slow: { node: ctrl1, latency: 0s..3s, for: 5s } }
  - { at: 0s, duplicate: { node: ctrl1, rate: 100%, for: 5s } }
  - { at: 0s, slow: { node: ctrl2, latency: 0s..3s, for: 5s } }
  - { at: 0s, slow: { node: ctrl3, latency: 0s..3s, for: 5s } }
  - { at: 0s, duplicate: { node: ctrl3, rate: 100%, for: 5s } }
  - { at: 0s, slow: { node: ctrl4, latency: 0s..3s, for: 5s } }
  - { at: 493.081ms, lossy: { link: { from: ctrl3, to: ctrl2 }, loss: 51.5139%, for: 2.043621s } }
  - { at: 614.746ms, isolate: ctrl2, clients: true, for: 1.362766s }
  - { at: 811.81ms, lossy: { node: ctrl3, loss: 67.3469%, for: 2.204006s } }
  - { at: 4.709002s, lossy: { node: ctrl2, loss: 52.1964%, for: 594.247ms } }
  - { at: 20.406312s, start: ctrl5 }
  - { at: 20.838919s, join: { node: ctrl5, via: ctrl4 }, by: operator }
  - { at: 23.703135s, join: { node: foreign, via: ctrl2 }, by: operator }
  - { at: 25.548358s, join: { node: ctrl4, via: ctrl1, address: tls:nowhere.lockstep:1280 }, by: client8 }
  - { at: 26.783439s, demote: ctrl2, via: "@leader", by: operator }
  - { at: 27.983439s, partition: [ [ ctrl2 ], [ ctrl1 ] ], for: 3.6s }
  - { at: 31.583439s, promote: ctrl2, via: "@leader", by: client10 }
  - { at: 32.783439s, after: leader-serving, partition: [ [ ctrl2, ctrl3 ], [ ctrl1, ctrl4, ctrl5 ] ], for: 9.226075s }
  - { at: 42.009514s, after: leader-serving, isolate: "@leader", for: 17.632141s }
  - { at: 58.80071s, start: ctrl6 }
  - { at: 58.80071s, after: { state: removal-committed, delay: 263.227ms, within: 4.638173s }, diskWipe: { node: ctrl6, for: 160.103ms } }
  - { at: 58.80071s, after: { state: join-finding-state, within: 11.514519s }, isolate: "@actor", for: 323us }
  - { at: 58.80071s, after: { state: leader-serving, delay: 400ms, within: 3.838173s }, join: { node: ctrl6, via: ctrl1 }, by: operator }
  - { at: 58.80071s, after: { state: leader-serving, within: 3.838173s }, remove: ctrl6, via: "@leader", by: operator }
  - { at: 58.80071s, after: { state: removal-committed, delay: 460.022ms, within: 4.638173s }, join: { node: "@peer", via: ctrl3 }, by: operator }
  - { at: 1m1.61982s, after: { state: snapshot, within: 1m10.92456s }, transfer: { via: ctrl1 }, by: operator }
  - { at: 1m2.638883s, after: { state: removal-proposed, delay: 17.841ms, within: 10.050441s }, slow: { link: { from: "@actor", to: "@peer" }, latency: 750ms..3s, for: 459.949ms } }
  - { at: 1m2.638883s, after: { state: removal-proposed, delay: 17.841ms, within: 10.050441s }, duplicate: { link: { from: "@actor", to: "@peer" }, rate: 100%, for: 459.949ms } }
  - { at: 1m2.638883s, after: { state: leader-serving, delay: 400ms, within: 3.350147s }, join: { node: ctrl5, via: "@leader" }, by: client7 }
  - { at: 1m2.638883s, after: { state: leader-serving, within: 3.350147s }, remove: ctrl6, via: "@leader", by: operator }
  - { at: 1m2.638883s, after: { state: removal-committed, delay: 450.218ms, within: 4.150147s }, join: { node: "@peer", via: ctrl5 }, by: client8 }
  - { at: 1m2.892975s, after: { state: leader-serving, within: 34.828184s }, transfer: { to: ctrl2, via: ctrl2 }, by: operator }
  - { at: 1m2.892975s, after: { state: timeout-now, delay: 130.266ms, within: 34.828185s }, join: { node: "@peer", via: ctrl4 }, by: operator }
  - { at: 1m3.536106s, after: { state: vote-request, within: 59.615016s }, slow: { node: "@actor", latency: 2s..8s, for: 406.341ms } }
  - { at: 1m4.015988s, after: leader-serving, partition: [ [ ctrl2, ctrl3 ], [ ctrl4, ctrl5, ctrl1, ctrl6 ] ], for: 8.524009s }
  - { at: 1m4.475329s, after: { state: sync-response, within: 17.794068s }, join: { node: "@peer", via: ctrl6 }, by: operator }
  - { at: 1m5.98903s, after: { state: join-check-network, within: 14.134092s }, apiDown: "@peer", for: 984us }
  - { at: 1m10.406685s, after: { state: sync-request, within: 20.100438s }, slow: { link: { from: "@peer", to: "@actor" }, latency: 750ms..3s, for: 289.51ms } }
  - { at: 1m10.406685s, after: { state: sync-request, within: 20.100438s }, duplicate: { link: { from: "@peer", to: "@actor" }, rate: 100%, for: 289.51ms } }
  - { at: 1m10.700394s, after: { state: removal-committed, within: 11.424474s }, crash: "@peer", for: 1.158378s, onSave: 1 }
  - { at: 1m10.700394s, after: { state: leader-serving, delay: 400ms, within: 3.808158s }, join: { node: ctrl5, via: ctrl3 }, by: operator }
  - { at: 1m10.700394s, after: { state: leader-serving, within: 3.808158s }, remove: ctrl5, via: "@leader", by: operator }
  - { at: 1m10.700394s, after: { state: removal-committed, delay: 699.306ms, within: 4.608158s }, join: { node: "@peer", as: learner, via: "@leader", address: tls:nowhere.lockstep:1280 }, by: operator }
  - { at: 1m14.508552s, start: ctrl6 }
  - { at: 1m14.508552s, after: { state: leader-serving, within: 3.768493s }, remove: ctrl6, via: "@leader", by: operator }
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
properties: [ work-gets-done ]
