# yaml-language-server: $schema=../schema/scenario.schema.json
# The leader records a member as offline, and restarts as a follower. With a long heartbeat timeout, the others still name it
# as their leader long after the faults have ended. Nobody can correct the record before the next election.
# npm run sim -- --scenario ./scenarios/false-alarms/record-under-restarted-leader.yaml --seed 1
name: record-under-restarted-leader
summary: a record of status stays offline while the followers name a leader that has restarted
system: controllers
cluster:
  nodes: 3
  config:
    raft: { heartbeatTimeout: 18s, electionTimeout: 18s, heartbeatInterval: 1s, leaderLeaseTimeout: 14s }
network: { latency: 50ms..1s }
workload: { clients: 1, rate: 0/s }
duration: 90s
recovery: 5m
faults:
  - { at: 70s, isolate: '@follower', for: 15s }
  - { at: 84s, crash: '@leader', for: 1s }
properties: [nobody-offline-when-slow]
