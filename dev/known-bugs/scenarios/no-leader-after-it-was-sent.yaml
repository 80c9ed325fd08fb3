name: no-leader-after-it-was-sent
summary: a known bug
seed: 2
system: controllers
cluster: { nodes: 4, spares: 2, config: { raft: { electionTimeout: 3.191712s, heartbeatTimeout: 2.314013s, reads: read-index, snapshotThreshold: 33, trailingLogs: 0, warnWhenLeaderlessFor: 11.340248s, criticalWhenLeaderlessFor: 15.29987s }, controller: { maxItems: 3 }, discovery: { bootstrapExpect: 4, retry: { min: 952.955ms, max: 2.410111s } } } }
network: { latency: 50ms..200ms, duplicate: 1.0696% }
disk: { latency: 0s..10ms, groupCommit: true }
workload: { clients: 10, rate: 0/s, visits: 1/s, lists: 0.3/s, attemptTimeout: 3.191712s, backoff: 50ms..200ms, queue: 64 }
discovery: { seeds: any, dns: 0..1, registries: 1, lies: 0%..70%, truth: 0s..8s }
duration: 1m28.75213s
recovery: 0s
faults:
  - { at: 0s, lossy: { node: ctrl2, loss: 52.1964%, for: 594.247ms } }
  - { at: 15.69731s, start: ctrl5 }
  - { at: 16.129917s, join: { node: ctrl5, via: ctrl4 }, by: operator }
  - { at: 18.994133s, join: { node: foreign, via: ctrl2 }, by: operator }
  - { at: 20.839356s, join: { node: ctrl4, via: ctrl1, address: tls:nowhere.lockstep:1280 }, by: client8 }
  - { at: 22.074437s, demote: ctrl2, via: "@leader", by: operator }
  - { at: 23.274437s, partition: [ [ ctrl2 ], [ ctrl1 ] ], for: 3.6s }
  - { at: 26.874437s, promote: ctrl2, via: "@leader", by: client10 }
  - { at: 28.074437s, after: leader-serving, partition: [ [ ctrl2, ctrl3 ], [ ctrl1, ctrl4, ctrl5 ] ], for: 9.226075s }
  - { at: 37.300512s, after: leader-serving, isolate: "@leader", for: 17.632141s }
  - { at: 54.091708s, start: ctrl6 }
  - { at: 54.091708s, after: { state: removal-committed, delay: 263.227ms, within: 4.638173s }, diskWipe: { node: ctrl6, for: 160.103ms } }
  - { at: 54.091708s, after: { state: join-finding-state, within: 11.514519s }, isolate: "@actor", for: 323us }
  - { at: 54.091708s, after: { state: leader-serving, delay: 400ms, within: 3.838173s }, join: { node: ctrl6, via: ctrl1 }, by: operator }
  - { at: 54.091708s, after: { state: leader-serving, within: 3.838173s }, remove: ctrl6, via: "@leader", by: operator }
  - { at: 54.091708s, after: { state: removal-committed, delay: 460.022ms, within: 4.638173s }, join: { node: "@peer", via: ctrl1 }, by: operator }
  - { at: 56.910818s, after: { state: snapshot, within: 1m10.92456s }, transfer: { via: ctrl4 }, by: operator }
  - { at: 57.929881s, after: { state: removal-proposed, delay: 17.841ms, within: 10.050441s }, slow: { link: { from: "@actor", to: "@peer" }, latency: 750ms..3s, for: 459.949ms } }
  - { at: 57.929881s, after: { state: removal-proposed, delay: 17.841ms, within: 10.050441s }, duplicate: { link: { from: "@actor", to: "@peer" }, rate: 100%, for: 459.949ms } }
  - { at: 57.929881s, after: { state: leader-serving, delay: 400ms, within: 3.350147s }, join: { node: ctrl5, via: "@leader" }, by: client7 }
  - { at: 57.929881s, after: { state: leader-serving, within: 3.350147s }, remove: ctrl6, via: "@leader", by: operator }
  - { at: 57.929881s, after: { state: removal-committed, delay: 450.218ms, within: 4.150147s }, join: { node: "@peer", via: ctrl5 }, by: client8 }
  - { at: 58.183973s, after: { state: leader-serving, within: 34.828184s }, transfer: { to: ctrl2, via: ctrl2 }, by: operator }
  - { at: 58.183973s, after: { state: timeout-now, delay: 130.266ms, within: 34.828185s }, join: { node: "@peer", via: ctrl5 }, by: operator }
  - { at: 58.827104s, after: { state: vote-request, within: 59.615016s }, slow: { node: "@actor", latency: 2s..8s, for: 406.341ms } }
  - { at: 59.306986s, after: leader-serving, partition: [ [ ctrl2, ctrl4 ], [ ctrl5, ctrl1, ctrl3, ctrl6 ] ], for: 8.524009s }
  - { at: 59.766327s, after: { state: sync-response, within: 17.794068s }, join: { node: "@peer", via: ctrl6 }, by: operator }
  - { at: 1m1.280028s, after: { state: join-check-network, within: 14.134092s }, apiDown: "@peer", for: 984us }
  - { at: 1m5.110313s, after: { state: addition-proposed, delay: 142.302ms, within: 14s }, diskWipe: { node: ctrl6, for: 1ms } }
  - { at: 1m5.110313s, after: { state: snapshot-installed, within: 14s }, isolate: ctrl4, for: 19.931543s }
  - { at: 1m5.110313s, after: { state: addition-proposed, delay: 144.302ms, within: 14s }, init: "@peer", by: operator }
  - { at: 1m5.697683s, after: { state: sync-request, within: 20.100438s }, slow: { link: { from: "@peer", to: "@actor" }, latency: 750ms..3s, for: 289.51ms } }
  - { at: 1m5.697683s, after: { state: sync-request, within: 20.100438s }, duplicate: { link: { from: "@peer", to: "@actor" }, rate: 100%, for: 289.51ms } }
  - { at: 1m5.991392s, after: { state: removal-committed, delay: 314.468ms, within: 4.608158s }, diskWipe: { node: ctrl5, for: 184.673ms } }
  - { at: 1m5.991392s, after: { state: leader-serving, delay: 400ms, within: 3.808158s }, join: { node: ctrl5, via: ctrl3 }, by: operator }
  - { at: 1m5.991392s, after: { state: leader-serving, within: 3.808158s }, remove: ctrl5, via: "@leader", by: operator }
  - { at: 1m5.991392s, after: { state: removal-committed, delay: 699.306ms, within: 4.608158s }, join: { node: "@peer", as: learner, via: "@leader", address: tls:nowhere.lockstep:1280 }, by: operator }
  - { at: 1m9.79955s, after: { state: removal-proposed, within: 11.305479s }, crash: "@peer", for: 10.151859s }
  - { at: 1m9.79955s, after: { state: leader-serving, delay: 400ms, within: 3.768493s }, join: { node: ctrl6, as: learner, via: ctrl6, address: tls:ctrl1:0 }, by: operator }
  - { at: 1m9.79955s, after: { state: leader-serving, within: 3.768493s }, remove: ctrl6, via: "@leader", by: operator }
  - { at: 1m9.79955s, after: { state: removal-committed, delay: 974.729ms, within: 4.568493s }, join: { node: "@peer", as: learner, via: ctrl1 }, by: client7 }
  - { at: 1m12.397829s, after: { state: operate-ask, within: 30.156771s }, pause: { node: "@peer", for: 299.156ms } }
requests:
  - { at: 184.922ms, client: client5, get: { key: 2 } }
  - { at: 10.851616s, client: client7, cas: { key: 0, expected: 7000001, value: 7000001 } }
  - { at: 13.114994s, client: client3, put: { key: 0, value: 3000001 } }
  - { at: 20.36307s, client: client7, put: { key: 4, value: 7000002 } }
  - { at: 27.605708s, client: client2, put: { key: 3, value: 2000001 } }
  - { at: 42.048832s, client: client1, cas: { key: 4, value: 1000001 } }
  - { at: 47.80103s, client: client5, get: { key: 2 } }
  - { at: 1m3.797542s, client: client1, get: { key: 0 } }
  - { at: 1m4.397592s, client: client8, get: { key: 2 } }
  - { at: 1m13.826512s, client: client4, get: { key: 2 } }
  - { at: 1m14.596338s, client: client3, put: { key: 2, value: 3000002 } }
  - { at: 1m23.394369s, client: client6, get: { key: 4 } }
  - { at: 1m23.97094s, client: client7, get: { key: 3 } }
  - { at: 1m26.461665s, client: client10, get: { key: 2 } }
properties: [ responses-are-true ]
