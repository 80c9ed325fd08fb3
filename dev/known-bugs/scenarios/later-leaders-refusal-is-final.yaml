name: later-leaders-refusal-is-final
summary: a known bug
seed: 1
system: controllers
cluster: { nodes: 5, spares: 2, starts: 0s..1m, config: { discovery: { bootstrapExpect: 3, retry: { max: 10.918001s } } } }
network: { latency: 50ms..200ms }
disk: { latency: 0s..10ms, groupCommit: true }
workload: { clients: 0, rate: 0/s, keys: 1, attemptTimeout: 5s, backoff: 50ms..200ms }
discovery: { seeds: any, dns: 0..1, registries: 1, lies: 0%..40% }
duration: 1m37.445622s
recovery: 0s
faults:
  - { at: 1m11.422561s, partition: [ [ ctrl4, ctrl1, ctrl3, ctrl6 ], [ ctrl5, ctrl7, ctrl2 ] ], for: 6.905125s }
  - { at: 1m11.846509s, demote: ctrl6, by: operator }
requests: []
properties: [ verdicts-are-informed ]
