# A follower repeats a removal over a slow link, so copies of it arrive for seconds. The leader's cache of responses
# overflowed meanwhile. A late copy then removed the node that had joined again under the same name.
name: evicted-response
summary: a late copy of a removal arrives after its response has left the cache
system: controllers
cluster: { nodes: 4, config: { controller: { maxItems: 1 } } }
network: { latency: 10ms..20ms }
workload: { clients: 0 }
duration: 35s
recovery: 0s
faults:
  - { at: 12s, transfer: { to: ctrl1 } }
  - { at: 15s, slow: { link: { from: ctrl2, to: ctrl1 }, latency: 8s, for: 100ms } }
  - { at: 15s, remove: ctrl4, via: ctrl2 }
  - { at: 17s, promote: ctrl3, via: ctrl1 }
  - { at: 18s, diskWipe: { node: ctrl4, for: 1ms } }
  - { at: 19s, join: { node: ctrl4, via: ctrl1 } }
properties: [join-atomic]
