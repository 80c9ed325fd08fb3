name: two-removals
summary: a leader is cut off and removes a voter, and its successor removes another
system: ./raft-cluster.ts
duration: 40s
recovery: 5s
faults:
  - { at: 15s, isolate: '@leader' }
operations:
  - { at: 15.1s, remove: '@follower' }
  - { at: 30s, remove: '@follower' }
acceptance: [commit, addVoter, failover]
