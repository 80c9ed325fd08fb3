# yaml-language-server: $schema=schema/scenario.schema.json
name: clients-in-failover
summary: with default settings behind HAProxy, the leader is killed, hands over and is killed again, while clients retry for 30 s
requirements: [S3.3]
system: controllers
cluster: { nodes: 3 }
network: { latency: 50ms..200ms }
balancer: { profile: standard, check: http, mode: tcp }
# The queues hold all requests of a failover.
workload: { clients: 3, through: balancer, rate: 1/s, patience: 30s, queue: 32 }
duration: 150s
recovery: 15s
faults:
  # The clients are connected to the first leader that is killed, and to a follower of the second.
  - { at: 30s, crash: '@leader', signal: SIGKILL, for: 35s }
  - { at: 80s, transfer: {} }
  - { at: 110s, crash: '@leader', signal: SIGKILL, for: 35s }
exercise: [handover-serves-clients, failover-serves-clients, linearizable]
