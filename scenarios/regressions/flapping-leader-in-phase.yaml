# The leader's link flaps in step with the heartbeats. One follower's always get through, and those of a follower that has
# restarted never do. The first follower took the leader's word that its healthy neighbour was offline.
name: flapping-leader-in-phase
summary: a leader whose link flaps hears only one of its followers
system: controllers
cluster: { nodes: 3, config: { raft: { heartbeatTimeout: 2s, heartbeatInterval: 100ms } } }
network: { latency: 50ms..70ms }
duration: 45s
properties: [converges-in-3s]
faults:
  - { at: 10s, crash: '@follower', for: 1190ms }
  - { at: 20200ms, flap: { node: '@leader', up: 200ms, down: 300ms, for: 20s } }
