# A full discovery table had no room for the other members, so a leaderless member did not contact them. And each hello
# of a node that found no room counted as a new contact, which put off the next round of the search.
name: full-discovery-table
summary: controllers without seeds have room for one discovered node, while they lose their quorum and blank nodes search
system: controllers
cluster:
  nodes: 4
  spares: 2
  config:
    controller: { maxItems: 1 }
    raft: { warnWhenLeaderlessFor: 10s }
    discovery: { retry: { min: 1s, max: 2s } }
discovery: { seeds: some, registries: 1 }
network: { latency: 50ms..200ms }
duration: 60s
properties: [repairs-when-warned]
faults:
  - { at: 10s, partition: [[ctrl1, ctrl2], [ctrl3, ctrl4]], for: 40s }
  - { at: 15s, start: ctrl5 }
  - { at: 15s, start: ctrl6 }
