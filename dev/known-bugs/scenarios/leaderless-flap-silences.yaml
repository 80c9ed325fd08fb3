name: leaderless-flap-silences
summary: a known bug
seed: 49
system: controllers
cluster: { nodes: 3, config: { raft: { electionTimeout: 4.708366s, heartbeatTimeout: 1.518461s, warnWhenLeaderlessFor: 13.350619s, criticalWhenLeaderlessFor: 30.109185s } } }
network: { latency: 1ms..30ms }
disk: { latency: 0s..10ms, groupCommit: true }
workload: { clients: 0, rate: 0/s, keys: 1, attemptTimeout: 4.708366s, backoff: 50ms..200ms }
duration: 18.367496s
recovery: 0s
faults:
  - { at: 1.772496s, flap: { link: { from: "@leader", to: ctrl1 }, up: 1.558649s, down: 684.186ms, for: 5.676089s } }
  - { at: 2.514502s, isolate: "@leader", for: 5.663889s }
  - { at: 4.128606s, cut: { from: ctrl2, to: "@leader", for: 4.905121s } }
  - { at: 4.305181s, crash: "@follower", for: 331.831ms }
  - { at: 8.186224s, flap: { node: "@leader", up: 1.410929s, down: 1.367714s, for: 1.113911s } }
  - { at: 10.179056s, crash: "@leader", for: 1.958242s }
  - { at: 12.162507s, flap: { node: "@leader", up: 1.461482s, down: 4.480831s, for: 3.398733s } }
  - { at: 14.227522s, isolate: "@leader", for: 5.087798s }
requests: []
properties: [ flapping-does-not-silence ]
