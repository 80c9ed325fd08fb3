name: refusal-echoes-round
summary: a known bug
seed: 2
cluster: { nodes: 3 }
network: { latency: 5ms }
workload: { clients: 1, rate: 0/s }
duration: 19s
recovery: 0s
faults:
  - { at: 3s, transfer: { to: ctrl1 } }
  - { at: 8.062614s, slow: { link: { from: ctrl1, to: ctrl3 }, latency: 10s, for: 1us } }
  - { at: 10s, transfer: { to: ctrl2 } }
  - { at: 15s, transfer: { to: ctrl1 } }
  - { at: 18s, slow: { link: { from: ctrl2, to: ctrl1 }, latency: 5s } }
  - { at: 18.5s, transfer: { to: ctrl2 } }
requests:
  - { at: 8.019679s, client: client1, put: { key: 0, value: 3000093 } }
  - { at: 18.57s, client: client1, get: { key: 0 } }
properties: [ read-index-sound ]
