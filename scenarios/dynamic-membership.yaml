# yaml-language-server: $schema=schema/scenario.schema.json
name: dynamic-membership
summary: blank controllers start in any order, find each other, found one cluster, and the others join it
requirements: [S0.1, S0.2, S0.4, S0.5, S0.7]
system: controllers
cluster:
  nodes: 3..5
  spares: 1..2
  starts: 0s..60s
  config:
    discovery: { bootstrapExpect: 3, retry: { min: 1s, max: 10s..15s } }
network: { latency: 50ms..200ms }
discovery: { seeds: any, dns: 0..1, registries: 1, lies: 0%..40% }
workload: { clients: 1, rate: 1/s }
duration: 5m
recovery: 4m
chaos:
  every: 10s..40s
  lasts: 1s..10s
  kinds:
    { isolate: 2, partition: 1, crash: 2, pause: 1, join: 2, remove: 2, demote: 1, promote: 1, transfer: 1 }
  atLeader: 30%
# prettier-ignore
exercise: [
  membership-events, membership-remembered, listed-members, peer-events, leader-events, mode-events,
  listed-fields, one-cluster-id, forms, founding-agrees, gossip-spreads,
  searches-in-order, converges-in-3s, record-converges, one-leader-per-term, one-answer-200, state-digest,
  configuration-changed, learner-promoted
  ]
