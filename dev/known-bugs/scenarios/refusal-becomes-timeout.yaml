name: refusal-becomes-timeout
summary: a known bug
seed: 53
system: controllers
cluster: { nodes: 6, preferredLeaders: 2, config: { raft: { electionTimeout: 4.153678s, heartbeatTimeout: 1.091921s, heartbeatInterval: 427.869ms, maxAppendEntries: 2, snapshotThreshold: 3, trailingLogs: 1, maxInflight: 5, maxApplyBatch: 3, applyDelay: 27.037ms, warnWhenLeaderlessFor: 10.732176s, criticalWhenLeaderlessFor: 18.444084s, leaderlessEndsAfter: 6.668695s }, controller: { heartbeat: { interval: 287.581ms } }, discovery: { bootstrapExpect: 5, retry: { min: 656.147ms, max: 2.469204s } } } }
network: { latency: 50ms..200ms, duplicate: 1.3696% }
disk: { latency: 0s..10ms, groupCommit: true }
clocks: { drift: 241ppm }
workload: { clients: 10, rate: 0/s, visits: 1/s, lists: 0.3/s, attemptTimeout: 4.153678s, backoff: 50ms..200ms, patience: 33.229424s, queue: 64 }
discovery: { truth: 0s }
duration: 18.048872s
recovery: 0s
acceptance: []
faults:
  - { at: 0s, after: leader-serving, partition: [ [ ctrl3, ctrl4 ], [ ctrl6, ctrl5, ctrl1, ctrl2 ] ], for: 5.64346s }
  - { at: 246.911ms, demote: ctrl4, by: client6 }
  - { at: 247.265ms, demote: ctrl4, by: client7 }
  - { at: 3.31615s, transfer: {}, by: client3 }
  - { at: 3.389026s, after: { state: leader-serving, delay: 400ms, within: 2.829306s }, join: { node: ctrl5, via: ctrl5 }, by: client10 }
  - { at: 3.389026s, after: { state: leader-serving, within: 2.829306s }, remove: ctrl5, via: "@leader", by: operator }
  - { at: 3.389026s, after: { state: join-finding-network, delay: 365.212ms, within: 8.487918s }, remove: "@actor", via: "@leader", by: operator }
  - { at: 3.594013s, remove: ctrl1, by: client5 }
  - { at: 4.301425s, promote: ctrl3, by: client4 }
  - { at: 5.112677s, promote: ctrl2, by: client8 }
  - { at: 6.218332s, after: { state: removal-committed, delay: 148.105ms, within: 5.369071s }, diskWipe: { node: ctrl5, for: 271.125ms } }
  - { at: 6.218332s, after: { state: removal-committed, delay: 514.705ms, within: 5.369071s }, join: { node: "@peer", as: learner, via: "@leader", address: tls:ctrl1:0 }, by: client4 }
  - { at: 8.078594s, lossy: { node: ctrl6, loss: 100%, for: 7.171755s } }
  - { at: 9.219526s, join: { node: ctrl2 }, by: client2 }
  - { at: 10.787403s, after: { state: join-reserved, within: 12.508377s }, isolate: "@actor", for: 79.893ms }
  - { at: 10.787403s, after: { state: leader-serving, delay: 400ms, within: 4.169459s }, join: { node: ctrl6, via: "@leader" }, by: operator }
  - { at: 10.787403s, after: { state: leader-serving, within: 4.169459s }, remove: ctrl5, via: "@leader", by: operator }
  - { at: 10.787403s, after: { state: removal-committed, delay: 955.988ms, within: 4.969459s }, join: { node: "@peer", via: "@peer" }, by: operator }
  - { at: 11.031879s, join: { node: other-version }, by: operator }
  - { at: 14.596372s, remove: ctrl4, by: client10 }
  - { at: 14.873096s, join: { node: older-version }, by: operator }
  - { at: 14.956862s, diskWipe: { node: ctrl1, for: 242.694ms } }
  - { at: 14.956862s, after: { state: join-finding-consistency, within: 15.425292s }, slow: { node: "@actor", latency: 750ms..3s, for: 314.242ms } }
  - { at: 14.956862s, after: { state: join-finding-consistency, within: 15.425292s }, duplicate: { node: "@actor", rate: 100%, for: 314.242ms } }
  - { at: 14.956862s, after: { state: leader-serving, delay: 400ms, within: 5.141764s }, join: { node: ctrl6, via: ctrl6 }, by: client9 }
  - { at: 14.956862s, after: { state: leader-serving, within: 5.141764s }, remove: ctrl5, via: "@leader", by: operator }
  - { at: 15.186842s, isolate: "@leader", for: 8.321708s, onSave: 1 }
  - { at: 15.186842s, apiDown: "@leader", for: 2.86203s }
  - { at: 15.445594s, demote: ctrl6, by: operator }
  - { at: 16.678519s, lossy: { node: ctrl2, loss: 100%, for: 8.492109s } }
  - { at: 17.17225s, after: { state: snapshot, within: 1m29.816025s }, slow: { node: "@peer", latency: 250ms..1s, for: 345.217ms } }
  - { at: 17.344514s, after: { state: leader-serving, within: 26.284315s }, slow: { node: "@actor", latency: 0s..8s, for: 400ms } }
  - { at: 17.344514s, after: { state: leader-serving, within: 26.284315s }, transfer: { to: ctrl3, via: "@leader" }, by: operator }
  - { at: 17.344514s, after: { state: transfer-begun, within: 26.284317s }, demote: "@peer", via: ctrl6, by: client6 }
requests:
  - { at: 52.719ms, client: client7, get: { key: 0 } }
  - { at: 2.359232s, client: client6, put: { key: 1, value: 6000003 } }
  - { at: 2.679873s, client: client3, cas: { key: 0, value: 3000001 } }
  - { at: 5.480646s, client: client4, put: { key: 4, value: 4000003 } }
  - { at: 5.621353s, client: client1, get: { key: 4 } }
  - { at: 6.311391s, client: client2, get: { key: 2 } }
  - { at: 6.613731s, client: client3, put: { key: 1, value: 3000002 } }
  - { at: 8.171294s, client: client8, put: { key: 4, value: 8000003 } }
  - { at: 9.692664s, client: client5, put: { key: 4, value: 5000001 } }
  - { at: 12.925254s, client: client8, get: { key: 0 } }
  - { at: 14.33672s, client: client7, cas: { key: 2, expected: 7000002, value: 7000004 } }
  - { at: 15.464338s, client: client9, put: { key: 0, value: 9000004 } }
  - { at: 17.133519s, client: client8, get: { key: 0 } }
properties: [ log-lines-are-true ]
