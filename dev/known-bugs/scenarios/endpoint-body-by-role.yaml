name: endpoint-body-by-role
summary: a known bug
seed: 8
system: controllers
cluster: { nodes: 2 }
network: { latency: 25.5ms, clientLatency: 10.5ms }
disk: { latency: 0s, groupCommit: true }
workload: { clients: 0, rate: 0/s, through: balancer }
balancer: { inter: 500ms, fall: 2, rise: 1, timeout: 806.108ms, handshakes: true, mode: tcp, shutdownSessions: true }
duration: 4.243501s
recovery: 0s
faults: []
requests: []
properties: [ endpoint-exact ]
