# yaml-language-server: $schema=../schema/scenario.schema.json
# A leader removes a voter that supported its lease, while two others are unreachable. The lease therefore ends early,
# and the followers correctly list the other members from their own observations.
# npm run sim -- --scenario ./scenarios/false-alarms/shortened-lease.yaml --seed 3
name: shortened-lease
summary: the lease of a leader ends early, because a voter is removed
system: controllers
cluster:
  nodes: 3
  spares: 2
  config:
    raft:
      {
        electionTimeout: 4.054659s,
        heartbeatTimeout: 1.934766s,
        snapshotThreshold: 13,
        trailingLogs: 2,
        warnWhenLeaderlessFor: 10s,
        criticalWhenLeaderlessFor: 21.974468s,
      }
network: { latency: 50ms..200ms, duplicate: 0.2303% }
clocks: { drift: 89ppm }
workload: { clients: 1, rate: 0/s, keys: 1, visits: 0.5/s, attemptTimeout: 4.054659s, backoff: 50ms..200ms }
duration: 1m40s
recovery: 0s
faults:
  - { at: 11.97885s, start: ctrl5 }
  - { at: 12.37579s, partition: [[ctrl3, ctrl4], [ctrl1, ctrl5], [ctrl2]], for: 22.018606s }
  - { at: 12.597256s, join: { node: ctrl5, via: ctrl5 }, by: operator }
  - { at: 50.961796s, start: ctrl4 }
  - { at: 52.068683s, join: { node: ctrl4 }, by: operator }
  - { at: 52.585955s, crash: '@leader', for: 19.194558s }
  - { at: 54.773574s, crash: '@follower', for: 609.343ms }
  - { at: 1m14.219416s, isolate: '@leader', for: 1.718284s }
  - { at: 1m30.508194s, transfer: {}, by: operator }
  - { at: 1m31.855629s, cut: { from: ctrl2, to: '@leader', for: 11.174852s } }
  - { at: 1m33.614697s, isolate: ctrl3, for: 6.671986s }
  - { at: 1m34.369764s, remove: ctrl4, by: operator }
requests:
  - { at: 12.152126s, client: client1, get: { key: 0 } }
  - { at: 13.588239s, client: client1, put: { key: 3, value: 1000019 } }
  - { at: 14.657729s, client: client1, put: { key: 3, value: 1000020 } }
  - { at: 22.44053s, client: client1, put: { key: 3, value: 1000021 } }
properties: [converges-in-3s]
