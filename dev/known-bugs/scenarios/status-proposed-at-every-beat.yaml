name: status-proposed-at-every-beat
summary: a known bug
seed: 6
system: controllers
cluster: { nodes: 4, spares: 2, config: { raft: { electionTimeout: 3.191712s, heartbeatTimeout: 2.314013s, reads: read-index, snapshotThreshold: 33, trailingLogs: 0, warnWhenLeaderlessFor: 11.340248s, criticalWhenLeaderlessFor: 15.29987s }, controller: { maxItems: 3 }, discovery: { bootstrapExpect: 4, retry: { min: 952.955ms, max: 2.410111s } } } }
network: { latency: 50ms..200ms, duplicate: 1.0696% }
disk: { latency: 0s..10ms, groupCommit: true }
workload: { clients: 10, rate: 0/s, visits: 1/s, lists: 0.3/s, attemptTimeout: 3.191712s, backoff: 50ms..200ms, queue: 64 }
discovery: { seeds: any, dns: 0..1, registries: 1, lies: 0%..70%, truth: 0s..8s }
duration: 11.007719s
recovery: 0s
faults:
  - { at: 0s, slow: { node: ctrl1, latency: 0s..3s, for: 5s } }
  - { at: 0s, duplicate: { node: ctrl1, rate: 100%, for: 5s } }
  - { at: 0s, slow: { node: ctrl2, latency: 0s..3s, for: 5s } }
  - { at: 0s, slow: { node: ctrl3, latency: 0s..3s, for: 5s } }
  - { at: 0s, duplicate: { node: ctrl3, rate: 100%, for: 5s } }
  - { at: 0s, slow: { node: ctrl4, latency: 0s..3s, for: 5s } }
  - { at: 0s, after: { state: founding-prepare, delay: 374.291ms, within: 6s }, cut: { from: "@peer", to: "@actor", for: 461.697ms } }
  - { at: 0s, after: { state: founding-outbid, within: 6s }, slow: { link: { from: "@peer", to: "@actor" }, latency: 500ms..2s, for: 385.186ms } }
  - { at: 0s, after: { state: founding-outbid, within: 6s }, duplicate: { link: { from: "@peer", to: "@actor" }, rate: 100%, for: 385.186ms } }
  - { at: 493.081ms, lossy: { link: { from: ctrl3, to: ctrl2 }, loss: 51.5139%, for: 2.043621s } }
  - { at: 614.746ms, isolate: ctrl2, clients: true, for: 1.362766s }
  - { at: 811.81ms, lossy: { node: ctrl3, loss: 67.3469%, for: 2.204006s } }
  - { at: 855.051ms, crash: "@follower", for: 1.061856s }
  - { at: 4.709002s, lossy: { node: ctrl2, loss: 52.1964%, for: 594.247ms } }
requests:
  - { at: 1.065473s, client: client8, put: { key: 3, value: 8000001 } }
  - { at: 3.380905s, client: client4, cas: { key: 2, value: 4000001 } }
  - { at: 4.893924s, client: client5, get: { key: 2 } }
properties: [ no-needless-saves ]
