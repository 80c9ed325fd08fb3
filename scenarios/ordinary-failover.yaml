# yaml-language-server: $schema=schema/scenario.schema.json
name: ordinary-failover
summary: with default settings behind HAProxy, the leader crashes three times and nothing else goes wrong; a base for --vary
requirements: [S3.3, S3.4]
system: controllers
cluster: { nodes: 3 }
network: { latency: 50ms..200ms }
balancer: { profile: standard, check: http }
workload: { clients: 0 }
duration: 3m
# leader-returns is decided only after a long time without a change.
recovery: 2m
faults:
  - { at: 30s, crash: '@leader', for: 35s }
  - { at: 80s, crash: '@leader', for: 35s }
  - { at: 130s, crash: '@leader', for: 35s }
exercise: [one-leader-per-term, leader-returns, endpoint-exact, balancer-counts]
