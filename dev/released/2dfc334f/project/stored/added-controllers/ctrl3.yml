v: 3
identity:
  cert: "ctrl3.pem"
  key: "ctrl3.key"
  ca: "ca.pem"
cluster:
  dataDir: "ctrl3"
  electionTimeout: 1s
  heartbeatTimeout: 1s
  leaderLeaseTimeout: 1s
controller:
  forwarding: true
ctrl:
  listener: tls:127.0.0.1:26263
  options: { advertiseAddress: 'tls:localhost:26263' }
web:
  - name: clients
    bindPoints: [{ interface: '127.0.0.1:26283', address: 'localhost:26283' }]
    apis: [{ binding: health-checks }, { binding: fabric }]
