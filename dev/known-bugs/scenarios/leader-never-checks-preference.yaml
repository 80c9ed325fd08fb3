name: leader-never-checks-preference
summary: a known bug
seed: 1
system: controllers
cluster: { nodes: 2, preferredLeaders: 2, config: { raft: { heartbeatTimeout: 2.359814s, heartbeatInterval: 208.668ms, reads: read-index, warnWhenLeaderlessFor: 11.329019s, leaderlessEndsAfter: 4.787576s }, controller: { heartbeat: { interval: 278.694ms } }, discovery: { retry: { min: 981.35ms, max: 2.720509s } } }, perNode: { ctrl2: { raft: { snapshotThreshold: 1, trailingLogs: 2, maxInflight: 5, maxPending: 6, preferredLeader: false } } } }
network: { latency: 50ms..200ms, duplicate: 1.9294% }
disk: { latency: 0s..10ms, groupCommit: true }
workload: { clients: 0, rate: 0/s, attemptTimeout: 4.304477s, backoff: 50ms..200ms, queue: 64 }
duration: 3.629399s
recovery: 0s
faults: []
requests: []
properties: [ preferred-voters-are-watched ]
