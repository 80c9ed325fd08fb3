# yaml-language-server: $schema=../schema/scenario.schema.json
# A leader demotes the only other voter, and so commits the change on its own. In one step it saves the change, responds
# to the operator, and saves again. Properties see the step only after the last save, some time after the response was
# sent.
# npm run sim -- --scenario ./scenarios/false-alarms/answered-between-saves.yaml --seed 262735291587892
name: answered-between-saves
summary: a leader answers a request between two saves of the step that carries it out
seed: 262735291587892
system: controllers
cluster:
  nodes: 3
  spares: 2
  config:
    raft:
      {
        electionTimeout: 263.299ms,
        heartbeatTimeout: 233.88ms,
        leaderLeaseTimeout: 159.944ms,
        heartbeatInterval: 66.666ms,
        reads: read-index,
        maxAppendEntries: 1,
        snapshotThreshold: 10,
        trailingLogs: 0,
        maxApplyBatch: 1,
        applyDelay: 3.626ms,
      }
    discovery: { bootstrapExpect: 3 }
network: { latency: 192us..1.985ms }
disk: { latency: 1ms..17.135ms }
clocks: { drift: 1149ppm }
workload: { clients: 1, rate: 0/s, attemptTimeout: 109.925ms }
duration: 12.363886s
recovery: 0s
faults:
  - { at: 6.768192s, isolate: ctrl2, for: 200ms }
  - { at: 6.802383s, remove: ctrl5, by: operator }
  - { at: 6.951208s, isolate: ctrl1, for: 500ms }
  - { at: 7.133187s, crash: '@leader', for: 300ms, afterSave: 2 }
  - { at: 7.304155s, crash: ctrl1, for: 1s, afterSend: { message: append, n: 1 } }
  - { at: 7.304155s, crash: ctrl2, for: 400ms, afterSend: { message: append, n: 1 } }
  - { at: 7.309649s, isolate: '@leader', clients: true, for: 300ms }
  - { at: 8.43896s, promote: ctrl4, by: operator }
  - { at: 8.599066s, demote: ctrl2, by: operator }
  - { at: 8.779615s, diskFull: { node: '@leader', for: 20ms } }
  - { at: 9.377101s, start: ctrl5 }
  - { at: 9.377101s, crash: '@leader', for: 1.979s, afterSend: { message: join-bind, n: 1 } }
  - { at: 9.616939s, isolate: ctrl2, for: 2.3s }
  - { at: 11.118236s, isolate: ctrl1, for: 1s }
  - { at: 11.593796s, start: ctrl4 }
  - { at: 11.848354s, demote: ctrl1, by: operator }
requests:
  - { at: 626.459ms, client: client1, get: { key: 1 } }
  - { at: 3.919839s, client: client1, put: { key: 3, value: 1000001 } }
  - { at: 4.157231s, client: client1, put: { key: 1, value: 1000002 } }
  - { at: 6.763271s, client: client1, put: { key: 3, value: 1000003 } }
  - { at: 6.763271s, client: client1, get: { key: 3 } }
  - { at: 6.763271s, client: client1, get: { key: 1 } }
  - { at: 6.763271s, client: client1, get: { key: 2 } }
  - { at: 6.763271s, client: client1, get: { key: 1 } }
  - { at: 6.763271s, client: client1, get: { key: 1 } }
  - { at: 7.351347s, client: client1, put: { key: 3, value: 1000004 } }
  - { at: 7.775854s, client: client1, put: { key: 1, value: 1000005 } }
  - { at: 9.280279s, client: client1, get: { key: 1 } }
  - { at: 10.168301s, client: client1, put: { key: 0, value: 1000006 } }
properties: [suffrage-is-asked-for]
