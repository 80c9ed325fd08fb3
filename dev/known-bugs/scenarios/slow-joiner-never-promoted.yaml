name: slow-joiner-never-promoted
summary: a known bug
seed: 10
system: controllers
cluster: { nodes: 2..5, spares: 1..2, config: { raft: { electionTimeout: 2.2s..5s, heartbeatTimeout: 1s..3s }, controller: { heartbeat: { base_timeout: 2s, dynamic_adjustment: true }, state_sync_interval: 5s } } }
network: { latency: 50ms..200ms, duplicate: 0%..2% }
workload: { clients: 10, visits: 1/s, lists: 0.3/s, queue: 64 }
duration: 1m10s..1m50s
acceptance: drawn
chaos: { episodes: [ joinBlank, joinInitialized, separateRoles, partitionCluster, isolateLeader ], features: { bootstrap: 25%, init: 12%, eviction: 50%, preferredLeaders: 25%, joinTimeouts: 40%, heartbeats: 30%, leases: 25%, voteGuard: 25%, readIndex: 30%, compaction: 65%, smallBatches: 55%, slowApply: 25%, backPressure: 20%, fewSessions: 10%, perNode: 15%, otherSettings: 100%, documentedWarnings: 15%, earlyWarnings: 100%, discovery: 35%, balancer: 22%, drift: 50%, overloadedClients: 10%, busyClients: 25%, fallingLeaders: 30%, idleClients: 85%, frequentFaults: 65%, lostDisks: 20%, quorumLoss: 15%, longOutages: 30%, secondCluster: 20%, hastyOperators: 65%, lateMessages: 50%, outdatedVoter: 50%, checkTimeout: 85%, conflictingLogs: 70%, unfitNodes: 20%, faultsByRole: 30%, pacedClients: 100%, lateCopies: 75%, everyJoiner: 60% }, trialsFor: 18s..32s, randomFor: 22s..42s, fullRecovery: 10%, lasts: 500ms..12s, kinds: { isolate: 3, partition: 2, cut: 2, flap: 1, slow: 3, lossy: 1, duplicate: 1, clog: 2, crash: 4, pause: 2, drift: 1, diskSlow: 1, diskFull: 1, join: 1, remove: 2, promote: 1, demote: 1, transfer: 2, figure8: 1, ambush: 2, burst: 1 }, absent: 30%, armed: 40% }
properties: [ recovers ]
