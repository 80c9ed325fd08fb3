name: after-join
summary: the leadership is transferred while a controller joins
system: controllers
cluster:
  nodes: 2
  spares: 1
  config: { raft: { electionTimeout: 1s, heartbeatTimeout: 1s } }
network: { latency: 5ms..20ms }
disk: { latency: 1ms }
workload: { clients: 1, rate: 0/s }
duration: 4s
recovery: 1s
faults:
  - { at: 0s, after: leader-serving, start: ctrl3 }
  - { at: 0s, after: { state: join-bind, delay: 50ms, within: 3s }, transfer: { via: '@actor' } }
