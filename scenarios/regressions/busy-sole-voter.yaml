# yaml-language-server: $schema=../schema/scenario.schema.json
# A slow disk lets retries pile up at the only voter, and its heartbeat timer waits behind their saves. If only that timer
# renews the lease, the leader commits all the time, but has no lease until long after the disk has recovered.
# npm run sim -- --scenario ./scenarios/regressions/busy-sole-voter.yaml --seed 1 --mutant busy-sole-voter-loses-lease
name: busy-sole-voter
summary: the only voter has more requests than it can save
cluster: { nodes: 1, config: { raft: { electionTimeout: 100ms, heartbeatTimeout: 200ms } } }
network: { latency: 100us }
disk: { latency: 20ms }
workload: { clients: 8, rate: 10/s, mix: { put: 1 }, attemptTimeout: 100ms }
duration: 14s
recovery: 0s
faults:
  - { at: 1s, diskSlow: { node: ctrl1, latency: 150ms, for: 9s } }
properties: [leader-returns]
