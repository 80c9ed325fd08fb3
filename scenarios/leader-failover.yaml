# yaml-language-server: $schema=schema/scenario.schema.json
name: leader-failover
summary: leaders crash, pause, are cut off and transfer leadership; a load balancer finds the next one, and clients behind it lose nothing
requirements: [C4, S3.1, S3.2, S3.3, S3.4, S3.5]
system: controllers
cluster: { nodes: 3..5, config: { raft: { applyDelay: 0ms..50ms, maxApplyBatch: 4..64 } } }
network: { latency: 1ms..50ms, clientLatency: 1ms..20ms }
clocks: { drift: 0ppm..500ppm }
balancer: { timeout: 300ms..2s, shutdownSessions: true }
workload: { clients: 2, rate: 4/s, through: balancer, visits: 2/s, attemptTimeout: 3s }
duration: 6m
chaos:
  every: 10s..30s
  lasts: 1s..20s
  kinds: { crash: 4, isolate: 3, pause: 2, partition: 1, cut: 1, transfer: 2 }
  atLeader: 80%
properties: all
# prettier-ignore
exercise: [
  endpoint-exact, balancer-follows, balancer-counts, one-leader-per-term, one-answer-200, lease-covered,
  leader-returns, recovers, acknowledged-is-durable, exactly-once, read-index-sound, read-your-writes,
  linearizable, answered, command-retried
  ]
