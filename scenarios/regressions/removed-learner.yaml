# A learner that has never been a voter is removed, so it must become blank by itself. Its own mark of having voted is
# no evidence to the contrary.
name: removed-learner
summary: a learner joins and is removed again
system: controllers
cluster: { nodes: 3, spares: 1 }
discovery: { seeds: none }
workload: { clients: 0 }
duration: 70s
recovery: 0s
faults:
  - { at: 10s, start: ctrl4 }
  - { at: 12s, join: { node: ctrl4, as: learner } }
  - { at: 18s, remove: ctrl4 }
properties: [join-settles]
