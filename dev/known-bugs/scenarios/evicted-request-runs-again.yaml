name: evicted-request-runs-again
summary: a known bug
seed: 1
system: controllers
cluster: { nodes: 4, config: { controller: { maxItems: 1 } } }
network: { latency: 10ms..20ms }
disk: { latency: 0s..10ms, groupCommit: true }
workload: { clients: 0, rate: 0/s, keys: 1, attemptTimeout: 5s, backoff: 50ms..200ms }
duration: 23.002284s
recovery: 0s
faults:
  - { at: 12s, transfer: { to: ctrl1 }, by: operator }
  - { at: 15s, slow: { link: { from: ctrl2, to: ctrl1 }, latency: 8s, for: 100ms } }
  - { at: 15s, remove: ctrl4, via: ctrl2, by: operator }
  - { at: 17s, promote: ctrl3, via: ctrl1, by: operator }
  - { at: 18s, diskWipe: { node: ctrl4, for: 1ms } }
  - { at: 19s, join: { node: ctrl4, via: ctrl1 }, by: operator }
requests: []
properties: [ removed-for-a-reason ]
