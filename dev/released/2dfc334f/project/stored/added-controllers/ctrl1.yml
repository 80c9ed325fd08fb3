v: 3
identity:
  cert: "ctrl1.pem"
  key: "ctrl1.key"
  ca: "ca.pem"
cluster:
  dataDir: "ctrl1"
  electionTimeout: 1s
  heartbeatTimeout: 1s
  leaderLeaseTimeout: 1s
controller:
  forwarding: true
ctrl:
  listener: tls:127.0.0.1:26261
  options: { advertiseAddress: 'tls:localhost:26261' }
web:
  - name: clients
    bindPoints: [{ interface: '127.0.0.1:26281', address: 'localhost:26281' }]
    apis: [{ binding: health-checks }, { binding: fabric }]
