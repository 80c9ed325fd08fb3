# yaml-language-server: $schema=../schema/scenario.schema.json
# Three blank controllers bootstrap a cluster, and one of them misses the message that announces it. Appends from the
# new leader arrive before that node knows that it belongs to the cluster, and it must ignore them until then.
# npm run sim -- --scenario ./scenarios/false-alarms/early-append.yaml --seed 2
name: early-append
summary: a leader appends to a founder that does not yet know that the cluster is founded
system: controllers
cluster:
  nodes: 3
  config:
    raft: { heartbeatTimeout: 70ms }
    discovery: { bootstrapExpect: 3 }
network: { loss: 2.7681% }
disk: { latency: 0s }
workload: { clients: 0, rate: 0/s }
duration: 2s
recovery: 0s
faults: []
properties: [follows-later-terms]
