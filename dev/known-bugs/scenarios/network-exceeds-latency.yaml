name: network-exceeds-latency
summary: a known bug
seed: 1
cluster: { nodes: 1 }
network: { order: fifo }
workload: { clients: 1, rate: 0/s }
duration: 161.108ms
recovery: 0s
faults: []
requests:
  - { at: 137.029ms, client: client1, cas: { key: 2, expected: 1000001, value: 1000001 } }
properties: [ world-fidelity ]
