name: balancer-checks-seldom
summary: a known bug
seed: 6
system: controllers
cluster: { nodes: 2 }
network: { clientLatency: 1ms..20ms, order: fifo }
disk: { groupCommit: true }
workload: { clients: 2, rate: 0/s, through: balancer }
balancer: { inter: 500ms, fall: 2, rise: 1, timeout: 806.108ms, handshakes: true, mode: tcp, shutdownSessions: true }
duration: 15.490687s
recovery: 0s
faults:
  - { at: 13.277007s, transfer: { to: "@follower" }, by: operator }
requests:
  - { at: 5.183464s, client: client1, get: { key: 1 } }
  - { at: 5.208522s, client: client2, get: { key: 4 } }
  - { at: 5.835276s, client: client2, get: { key: 1 } }
  - { at: 6.008386s, client: client2, get: { key: 3 } }
  - { at: 7.713757s, client: client2, get: { key: 3 } }
  - { at: 8.209444s, client: client2, get: { key: 3 } }
  - { at: 8.827959s, client: client2, get: { key: 3 } }
  - { at: 13.138429s, client: client2, get: { key: 3 } }
  - { at: 14.421288s, client: client2, get: { key: 3 } }
  - { at: 14.73954s, client: client2, get: { key: 3 } }
  - { at: 15.471282s, client: client2, get: { key: 3 } }
properties: [ balancer-follows ]
