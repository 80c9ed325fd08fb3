name: list-version-of-who-is-away
summary: a known bug
seed: 1
system: controllers
cluster: { nodes: 2 }
disk: { groupCommit: true }
workload: { clients: 0, rate: 0/s }
duration: 1us
recovery: 0s
faults: []
requests: []
properties: [ listed-fields ]
