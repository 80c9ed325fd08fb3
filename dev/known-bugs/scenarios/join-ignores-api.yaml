name: join-ignores-api
summary: a known bug
seed: 6
system: controllers
cluster: { nodes: 7, preferredLeaders: 1, starts: 0s..4s, config: { raft: { electionTimeout: 4.994784s, heartbeatTimeout: 2.971222s, leaderLeaseTimeout: 1.907888s, clockDriftBound: 5000ppm, reads: read-index, maxApplyBatch: 1, applyDelay: 12.309ms, warnWhenLeaderlessFor: 11.995502s, criticalWhenLeaderlessFor: 15.491892s }, discovery: { bootstrapExpect: 4, retry: { min: 848.22ms, max: 2.863487s } } }, perNode: { ctrl1: { raft: { snapshotThreshold: 6, trailingLogs: 3, maxInflight: 5, maxPending: 7, preferredLeader: false } } } }
network: { latency: 50ms..200ms, duplicate: 1.4265% }
disk: { latency: 0s..10ms, groupCommit: true }
clocks: { drift: 5000ppm }
workload: { clients: 0, rate: 0/s, through: balancer, attemptTimeout: 4.994784s, backoff: 50ms..200ms, patience: 44.953056s, queue: 64 }
balancer: { inter: 2s, fall: 3, rise: 2, timeout: 539.395ms, handshakes: true, mode: tcp }
discovery: { seeds: any, dns: 0..1, registries: 1, lies: 0%..70%, truth: 0s..8s }
duration: 13.019199s
recovery: 0s
faults:
  - { at: 0s, after: { state: vote-request, within: 2m11.555628s }, pause: { node: "@peer", for: 662us } }
  - { at: 5.934203s, after: { state: join-check-consistency, delay: 250.21ms, within: 7.718298s }, apiDown: "@peer", for: 7.084996s }
  - { at: 7.152057s, after: { state: vote-request, within: 3.877569s }, pause: { node: "@actor", for: 1.175421s } }
  - { at: 7.152057s, after: { state: leader-serving, within: 3.877569s }, transfer: { via: ctrl1 }, by: operator }
  - { at: 8.506969s, after: { state: leader-serving, delay: 400ms, within: 3.180663s }, join: { node: ctrl6, as: learner, via: "@leader" }, by: operator }
  - { at: 8.506969s, after: { state: leader-serving, within: 3.180663s }, remove: ctrl6, via: "@leader", by: operator }
  - { at: 11.029626s, after: { state: leader-serving, within: 4.34255s }, slow: { node: "@actor", latency: 0s..8s, for: 400ms } }
  - { at: 11.029626s, after: { state: leader-serving, within: 4.34255s }, duplicate: { node: "@actor", rate: 100%, for: 400ms } }
  - { at: 11.029626s, after: { state: elected, within: 4.342551s }, slow: { link: { from: ctrl1, to: ctrl2 }, latency: 750ms..3s, for: 453.603ms } }
  - { at: 11.029626s, after: { state: elected, within: 4.342551s }, duplicate: { link: { from: ctrl1, to: ctrl2 }, rate: 100%, for: 453.603ms } }
  - { at: 11.029626s, after: { state: leader-serving, within: 4.34255s }, transfer: { via: ctrl5 }, by: operator }
  - { at: 11.687632s, after: { state: join-finding-network, within: 6.472302s }, cut: { from: "@peer", to: "@actor", for: 11.355614s } }
  - { at: 11.687632s, after: { state: leader-serving, delay: 400ms, within: 2.157434s }, join: { node: ctrl6, via: ctrl4 }, by: operator }
  - { at: 11.687632s, after: { state: leader-serving, within: 2.157434s }, remove: ctrl6, via: "@leader", by: operator }
requests: []
properties: [ join-rejects-unreachable ]
