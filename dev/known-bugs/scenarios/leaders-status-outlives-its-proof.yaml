name: leaders-status-outlives-its-proof
summary: a known bug
seed: 91
system: controllers
cluster: { nodes: 4, spares: 2, config: { raft: { electionTimeout: 3.215431s, heartbeatTimeout: 2.609455s, maxAppendEntries: 1, snapshotThreshold: 37, trailingLogs: 5, maxInflight: 4, warnWhenLeaderlessFor: 10.954942s, criticalWhenLeaderlessFor: 14.808027s } } }
network: { latency: 50ms..200ms, duplicate: 1.0592% }
disk: { latency: 0s..10ms, groupCommit: true }
workload: { clients: 10, rate: 0/s, visits: 1/s, lists: 0.3/s, attemptTimeout: 3.215431s, backoff: 50ms..200ms, queue: 64 }
duration: 9.792197s
recovery: 0s
faults:
  - { at: 2.872474s, init: ctrl6, by: operator }
  - { at: 3.852474s, after: { state: leader-serving, within: 44.68685s }, join: { node: ctrl6, as: learner, via: "@leader" }, by: operator }
  - { at: 3.852474s, after: { state: vote, within: 44.68685s }, join: { node: ctrl6, as: learner, via: "@actor" }, by: client4 }
  - { at: 4.80151s, after: { state: leader-serving, within: 13.941504s }, slow: { node: "@actor", latency: 0s..8s, for: 400ms } }
  - { at: 4.80151s, after: { state: leader-serving, within: 13.941504s }, transfer: { via: ctrl4 }, by: client4 }
  - { at: 4.80151s, after: { state: timeout-now, within: 13.941504s }, remove: "@peer", via: "@leader", by: client1 }
  - { at: 5.025695s, after: { state: leader-serving, delay: 400ms, within: 3.088805s }, join: { node: ctrl5, via: ctrl2, address: tls:ctrl1.lockstep:1280 }, by: operator }
  - { at: 5.025695s, after: { state: leader-serving, within: 3.088805s }, remove: ctrl6, via: "@leader", by: client4 }
  - { at: 6.792196s, isolate: ctrl2, for: 8s }
  - { at: 6.792196s, remove: ctrl6, by: operator }
  - { at: 8.1145s, start: ctrl6 }
  - { at: 8.1145s, after: { state: removal-proposed, delay: 239.067ms, within: 10.96107s }, slow: { link: { from: "@actor", to: "@peer" }, latency: 250ms..1s, for: 595.148ms } }
  - { at: 8.1145s, after: { state: leader-serving, delay: 400ms, within: 3.65369s }, join: { node: ctrl6, as: learner, via: "@leader" }, by: operator }
  - { at: 8.1145s, after: { state: leader-serving, within: 3.65369s }, remove: ctrl5, via: "@leader", by: operator }
  - { at: 8.642204s, after: leader-serving, partition: [ [ ctrl1, ctrl3 ], [ ctrl4, ctrl2, ctrl5, ctrl6 ] ], for: 10.168236s }
requests:
  - { at: 1.928854s, client: client4, put: { key: 0, value: 4000004 } }
  - { at: 4.005622s, client: client1, put: { key: 0, value: 1000003 } }
  - { at: 4.536983s, client: client10, put: { key: 1, value: 10000005 } }
  - { at: 8.68376s, client: client3, cas: { key: 4, value: 3000003 } }
properties: [ converges-in-3s ]
