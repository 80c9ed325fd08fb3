v: 3
identity:
  cert: "ctrl2.pem"
  key: "ctrl2.key"
  ca: "ca.pem"
cluster:
  dataDir: "ctrl2"
  electionTimeout: 1s
  heartbeatTimeout: 1s
  leaderLeaseTimeout: 1s
controller:
  forwarding: true
ctrl:
  listener: tls:127.0.0.1:26262
  options: { advertiseAddress: 'tls:localhost:26262' }
web:
  - name: clients
    bindPoints: [{ interface: '127.0.0.1:26282', address: 'localhost:26282' }]
    apis: [{ binding: health-checks }, { binding: fabric }]
