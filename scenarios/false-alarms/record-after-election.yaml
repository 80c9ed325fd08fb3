# yaml-language-server: $schema=../schema/scenario.schema.json
# In a slow network, the election after a fault takes almost ten seconds. The new leader first records a member as
# offline because it has not heard from it yet, and the correction needs two more round trips.
# npm run sim -- --scenario ./scenarios/false-alarms/record-after-election.yaml --seed 3
name: record-after-election
summary: a record of status is corrected only after an election that has outlasted its fault
system: controllers
cluster:
  nodes: 4
  config:
    raft: { heartbeatTimeout: 2.8s, heartbeatInterval: 550ms }
    discovery: { bootstrapExpect: 3 }
network: { latency: 50ms..1s, clientLatency: 100us, duplicate: 1.7481% }
disk: { latency: 0s }
workload: { clients: 1, rate: 0/s }
duration: 41s
recovery: 60s
faults:
  - { at: 10s, cut: { from: ctrl3, to: ctrl4, for: 1us } }
  - { at: 28.3s, isolate: '@leader', for: 2s }
requests:
  - { at: 100ms, client: client1, put: { key: 0, value: 1000001 } }
  - { at: 20s, client: client1, cas: { key: 0, expected: 1000043, value: 1000045 } }
  - { at: 20s, client: client1, put: { key: 0, value: 1000046 } }
  - { at: 20s, client: client1, cas: { key: 0, expected: 1000046, value: 1000047 } }
  - { at: 20s, client: client1, cas: { key: 0, expected: 1000047, value: 1000048 } }
properties: [nobody-offline-when-slow]
