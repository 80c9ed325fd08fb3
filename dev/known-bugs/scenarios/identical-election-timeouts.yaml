name: identical-election-timeouts
summary: a known bug
seed: 2
cluster: { nodes: 1 }
network: { order: fifo }
disk: { latency: 0s }
workload: { clients: 0, rate: 0/s }
duration: 1s
recovery: 0s
faults: []
requests: []
properties: [ election-timer-discipline ]
