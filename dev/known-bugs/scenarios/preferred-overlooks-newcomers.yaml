name: preferred-overlooks-newcomers
summary: a known bug
seed: 3
system: controllers
cluster: { nodes: 3, preferredLeaders: 1 }
network: { latency: 5ms..20ms }
disk: { latency: 0s }
workload: { clients: 1, rate: 0/s }
duration: 1m10s
recovery: 0s
faults:
  - { at: 0s, diskWipe: { node: ctrl3, for: 37s } }
  - { at: 30s, remove: ctrl3, by: operator }
properties: [ preferred-leads ]
