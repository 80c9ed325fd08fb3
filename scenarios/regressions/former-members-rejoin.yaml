# An operator asks two initial members to join again: one that was removed and has kept its disk, and one that was wiped
# and has bootstrapped a cluster of its own while it is still listed. Both must be refused.
name: former-members-rejoin
summary: a removed member and a reinitialized one are asked to join
system: controllers
cluster: { nodes: 4 }
network: { latency: 50ms..200ms }
workload: { clients: 0 }
duration: 40s
recovery: 5s
faults:
  - { at: 12s, transfer: { to: ctrl1 } }
  - { at: 15s, remove: ctrl3 }
  - { at: 17s, join: { node: '@removed', via: '@leader' } }
  - { at: 25s, diskWipe: { node: ctrl2, for: 1ms } }
  - { at: 25020ms, init: ctrl2 }
  - { at: 27s, join: { node: ctrl2, via: '@leader' } }
properties: [join-rejects-initialised]
