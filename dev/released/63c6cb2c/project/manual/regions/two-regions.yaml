name: two-regions
summary: the link between two data centres fails for a minute
system: controllers
cluster: { nodes: 3 }
network:
  latency: 1ms..2ms
  regions:
    east: [ctrl1, ctrl2, client1]
    west: [ctrl3, client2]
  distances:
    - { between: [east, west], latency: 30ms..35ms }
workload: { clients: 2, rate: 1/s }
duration: 90s
faults:
  - { at: 20s, partition: [[east], [west]], for: 60s }
