# yaml-language-server: $schema=../schema/scenario.schema.json
# Two of three initial members have decided to bootstrap the cluster, and one of them is the leader. The message that
# informs the third is lost, and is resent after a second or more, which is longer than an election takes here.
# npm run sim -- --scenario ./scenarios/false-alarms/founder-told-late.yaml --seed 13
name: founder-told-late
summary: a cluster is founded and elects a leader before the last founder learns of the founding
system: controllers
cluster:
  nodes: 3
  spares: 1
  config: { raft: { electionTimeout: 30ms, heartbeatTimeout: 40ms }, discovery: { bootstrapExpect: 3 } }
network: { latency: 2ms, loss: 4.6542% }
disk: { latency: 0s }
workload: { clients: 0, rate: 0/s }
duration: 4s
recovery: 0s
faults:
  - { at: 1s, start: ctrl4 }
properties: [leader-returns]
