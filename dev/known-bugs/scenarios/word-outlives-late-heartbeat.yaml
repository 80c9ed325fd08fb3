name: word-outlives-late-heartbeat
summary: a known bug
seed: 5
system: controllers
cluster: { nodes: 3, config: { controller: { heartbeat: { base_timeout: 300ms, dynamic_adjustment: false, interval: 140ms } } } }
network: { latency: 50ms..200ms, clientLatency: 1ms..5ms }
workload: { clients: 1, rate: 1/s }
duration: 20s
recovery: 0s
properties: [ word-goes-with-its-leader ]
