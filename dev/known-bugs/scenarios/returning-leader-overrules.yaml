name: returning-leader-overrules
summary: a known bug
seed: 97
system: controllers
cluster: { nodes: 6, spares: 1, starts: 0s..4s, config: { raft: { electionTimeout: 2.703478s, heartbeatTimeout: 1.12703s, maxAppendEntries: 1, snapshotThreshold: 1, trailingLogs: 0, maxInflight: 3, maxPending: 1, warnWhenLeaderlessFor: 10.009775s, criticalWhenLeaderlessFor: 23.942351s }, controller: { maxItems: 2 }, discovery: { bootstrapExpect: 5, retry: { min: 612.567ms, max: 2.750114s } } } }
network: { latency: 50ms..200ms, duplicate: 1.985% }
disk: { latency: 0s..10ms, groupCommit: true }
workload: { clients: 0, rate: 0/s, keys: 1, attemptTimeout: 2.101115s, backoff: 50ms..200ms, queue: 64 }
discovery: { truth: 0s..8s }
duration: 28.364765s
recovery: 0s
faults:
  - { at: 0s, after: leader-serving, isolate: "@leader", for: 14.011573s }
  - { at: 13.249508s, after: { state: removal-committed, delay: 239.352ms, within: 20.259153s }, isolate: ctrl4, for: 9.464242s }
  - { at: 13.249508s, after: { state: removal-committed, delay: 9.703594s, within: 20.259153s }, crash: "@leader", for: 3.086454s }
  - { at: 14.000248s, after: { state: removal-committed, delay: 240.271ms, within: 3.212629s }, diskWipe: { node: ctrl6, for: 269.882ms } }
  - { at: 14.000248s, after: { state: leader-serving, delay: 400ms, within: 2.412629s }, join: { node: ctrl6, via: ctrl6 }, by: operator }
  - { at: 14.000248s, after: { state: leader-serving, within: 2.412629s }, remove: ctrl6, via: "@leader", by: operator }
  - { at: 15.961504s, after: { state: vote-response-granted, within: 51.448551s }, pause: { node: "@actor", for: 2.645383s } }
  - { at: 16.192509s, after: { state: snapshot, within: 1m22.652937s }, cut: { from: "@peer", to: "@actor", for: 610us } }
  - { at: 16.412877s, start: ctrl7 }
  - { at: 16.412877s, after: { state: addition-committed, delay: 5.462ms, within: 3.559662s }, redeliver: ctrl3, messages: last }
  - { at: 19.045081s, after: { state: vote-response-granted, within: 36.813306s }, duplicate: { node: "@peer", rate: 100%, for: 565.61ms } }
  - { at: 19.045081s, after: { state: leader-serving, within: 36.813305s }, transfer: { via: "@leader" }, by: operator }
requests: []
properties: [ converges-in-3s ]
