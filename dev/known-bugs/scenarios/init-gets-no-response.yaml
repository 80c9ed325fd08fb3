name: init-gets-no-response
summary: a known bug
seed: 2
system: controllers
cluster: { nodes: 4, spares: 2, config: { raft: { electionTimeout: 3.191712s, heartbeatTimeout: 2.314013s, reads: read-index, snapshotThreshold: 33, trailingLogs: 0, warnWhenLeaderlessFor: 11.340248s, criticalWhenLeaderlessFor: 15.29987s }, controller: { maxItems: 3 }, discovery: { bootstrapExpect: 4, retry: { min: 952.955ms, max: 2.410111s } } } }
network: { latency: 50ms..200ms, duplicate: 1.0696% }
disk: { latency: 0s..10ms, groupCommit: true }
workload: { clients: 0, rate: 0/s, attemptTimeout: 3.191712s, backoff: 50ms..200ms, queue: 64 }
discovery: { seeds: any, dns: 0..1, registries: 1, lies: 0%..70%, truth: 0s..8s }
duration: 7.277934s
recovery: 0s
faults:
  - { at: 0s, start: ctrl5 }
  - { at: 0s, after: { state: removal-proposed, delay: 233.936ms, within: 14.134092s }, crash: "@peer", for: 7.049ms }
  - { at: 0s, after: { state: join-check-network, within: 14.134092s }, apiDown: "@peer", for: 984us }
  - { at: 3.830285s, after: { state: addition-proposed, delay: 142.302ms, within: 14s }, diskWipe: { node: ctrl3, for: 1ms } }
  - { at: 3.830285s, after: { state: addition-proposed, delay: 144.302ms, within: 14s }, init: "@peer", by: operator }
  - { at: 4.417655s, after: { state: sync-request, within: 20.100438s }, slow: { link: { from: "@peer", to: "@actor" }, latency: 750ms..3s, for: 289.51ms } }
  - { at: 4.417655s, after: { state: sync-request, within: 20.100438s }, duplicate: { link: { from: "@peer", to: "@actor" }, rate: 100%, for: 289.51ms } }
  - { at: 4.711364s, after: { state: removal-committed, delay: 314.468ms, within: 4.608158s }, diskWipe: { node: ctrl5, for: 184.673ms } }
  - { at: 4.711364s, after: { state: removal-committed, within: 11.424474s }, crash: "@peer", for: 1.158378s, onSave: 1 }
  - { at: 4.711364s, after: { state: leader-serving, delay: 400ms, within: 3.808158s }, join: { node: ctrl5, via: ctrl3 }, by: operator }
  - { at: 4.711364s, after: { state: leader-serving, within: 3.808158s }, remove: ctrl5, via: "@leader", by: operator }
  - { at: 4.711364s, after: { state: removal-committed, delay: 699.306ms, within: 4.608158s }, join: { node: "@peer", as: learner, via: "@leader", address: tls:nowhere.lockstep:1280 }, by: operator }
requests: []
properties: [ responses-are-true ]
