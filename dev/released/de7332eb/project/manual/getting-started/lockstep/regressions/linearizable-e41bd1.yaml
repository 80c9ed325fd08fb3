name: stale-read-shrunk
summary: "linearizable as in stale-read, seed 1: No order of the clients' operations on key 0 explains the
  response to client2 (get: found 1). Leases rely on clocks, but the clock of ctrl1 stopped: with `reads:
  read-index`, reads do not depend on them."
seed: 5
cluster: { nodes: 3 }
network: { order: fifo }
disk: { latency: 0s }
workload: { clients: 2, rate: 0/s }
duration: 13s
recovery: 0s
faults:
  - { at: 7s, suspend: { node: ctrl1, for: 3s } }
  - { at: 10s, isolate: ctrl1 }
requests:
  - { at: 2s, client: client1, put: { key: 0, value: 1 } }
  - { at: 3s, client: client2, get: { key: 0 } }
  - { at: 7s, client: client1, put: { key: 0, value: 2 } }
  - { at: 12.5s, client: client2, get: { key: 0 } }
properties: [ linearizable ]
shrunkWith:
  simulator: 5bb1c1dff47beef4
  property: linearizable
  nearby: 1/20
  origin: eJytVk1v2zgQ/S9zZlJLrtOEt110UQTIoUV6M3yYSCOLG5pkh6OkWsP/fUHKVpzYbhskumnIefPmzYe0BrTWP1INer4GFNATBQ12VkCvofEMuign+VFwb1wNGkz0FoVAgfM1gYZK2Baw2ahDhMr66h40RPEhUA1qizl5gRmwi0cQFwqM+5cqSQRLBSZ+IUeM+b1BG0mBRV4Sg54vFFhyS2ljTuYF8gp/7sddGbf/+jyuWh/mOviXz/3L4/4LBUzcOdBzODuLFTlk40HB+YcoaOmMCevzHlcW8tUYvIt02yIT6Mn51fT5oyBjraHyrjHLjlGMz4aa8XE4sYac3JKIccuYLChCqyDfzYp8J6BnO6p3WN37pgE9zyY15LDIGX7rqCPQlwoCiiFXEejpVqSN2kaJuRQ+JBJDqBBs/5ks9rn4ueaf2TTyNaxyYAVkqUr3D+m0hCx3hHLthPgB7S7i3tHoNd15WcKa+IYw0uHhCn/+FQK5+h8nbCiCvvi4s9r+b5SqHU3XrrFm2Qro4iIbvpKrjVuCLmeD4ZZiHDJNLqlyEXQikNsqOgyx9fK9ZYqtt/U2YWE01rjljU/lyKYHL/SlQ059JVvSGwWBfWMsjdMSh8Lu5Eu61ybeJ2tqRVf1oOcTlXt3sVHgSB495/O6C9ZUqV9THZ5up7tbBwXWx5jPPddpbgBdn4Y3EQnEkgWbgzWOkM1/eGcpdWkMOHRaiz5pMY4OU+UfiHvQxeVsbJUYkGmIE2WY10R6McjAEfQ03cp9kQ8PA/ZRaAUaGBs5q2wXhTgLZgcmecnEcXGVI6P32j7qJPArF2Me8h8dxT26TyTufN0n0C2KMLrYEIMC8Xs7aQeaioTiGXb8itkBEg2TuEUcPNLKSGOb8u0EFDygTcNePEEP8128AXlJAi/xyhGvLN7EtDzNdDop3pVpcVF8mr1F1HEQTkl7IkDxp1ocD7CXweWkfGUGxyQpfgv4C8a/0fjq8k0aX+XnF4RP4P+pxMXxAPvt/Ol9JT4F+HqJ04dh/O9IC3D315E+WZQWbrHZ/A9iVBI9
