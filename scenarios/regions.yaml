# yaml-language-server: $schema=schema/scenario.schema.json
name: regions
summary: five controllers span three regions, and one region is cut off with its client; the other two keep serving theirs
system: controllers
cluster: { nodes: 5 }
network:
  latency: 1ms..2ms
  regions:
    eu: [ctrl1, ctrl2, client1]
    us: [ctrl3, ctrl4, client2, balancer]
    asia: [ctrl5, client3]
  distances:
    - { between: [eu, us, asia], latency: 90ms..100ms }
    - { between: [eu, us], latency: 40ms..45ms }
workload: { clients: 3, rate: 1/s }
duration: 100s
acceptance: drawn
faults:
  - { at: 20s, partition: [[eu], [us, asia]], for: 70s }
exercise: [one-leader-per-term, accepts-work]
