name: older-major-version-joins
summary: a known bug
seed: 90
system: controllers
cluster: { nodes: 2, config: { raft: { electionTimeout: 3.816635s, heartbeatTimeout: 1.253657s, heartbeatInterval: 278.851ms, maxAppendEntries: 1, maxInflight: 3, warnWhenLeaderlessFor: 11.918216s, criticalWhenLeaderlessFor: 13.032137s, leaderlessEndsAfter: 3.287008s }, controller: { heartbeat: { interval: 286.057ms } }, eviction: { after: 4.851924s, minVoters: 1 } } }
network: { latency: 50ms..200ms, duplicate: 0.2161% }
disk: { latency: 0s..10ms, groupCommit: true }
workload: { clients: 0, rate: 0/s, attemptTimeout: 3.816635s, backoff: 50ms..200ms, queue: 64 }
discovery: { seeds: any, dns: 0..1, registries: 1, lies: 0%..70% }
duration: 29.247763s
recovery: 0s
acceptance: []
faults:
  - { at: 17.692731s, join: { node: older-version }, by: operator }
requests: []
properties: [ join-rejects-misfits ]
