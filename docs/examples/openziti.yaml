# A controller of OpenZiti 2 with every section that it usually has. Lockstep takes it as it is; what it has no use for is
# read and has no effect. `reads` is Lockstep's: reads stay right when a machine was suspended.
v: 3

identity:
  cert: /etc/ziti/pki/ctrl1.cert
  server_cert: /etc/ziti/pki/ctrl1.chain.pem
  key: /etc/ziti/pki/ctrl1.key
  ca: /etc/ziti/pki/cas.pem

trustDomain: example.org

cluster:
  dataDir: /var/lib/ziti/raft
  electionTimeout: 5s
  heartbeatTimeout: 3s
  leaderLeaseTimeout: 3s
  commitTimeout: 50ms
  maxAppendEntries: 64
  snapshotInterval: 2m
  snapshotThreshold: 500
  trailingLogs: 500
  warnWhenLeaderlessFor: 1m
  logLevel: INFO
  restartSelfOnSnapshot: false
  commandHandler: { maxQueueSize: 250 }
  reads: read-index

ctrl:
  listener: tls:0.0.0.0:6262
  options:
    advertiseAddress: tls:ctrl1.example.org:6262

healthChecks:
  boltCheck: { interval: 30s, timeout: 20s, initialDelay: 30s }

edge:
  api: { sessionTimeout: 30m, address: ctrl1.example.org:1280 }
  enrollment:
    signingCert: { cert: /etc/ziti/pki/signer.cert, key: /etc/ziti/pki/signer.key }
    edgeIdentity: { duration: 180m }
    edgeRouter: { duration: 180m }

web:
  - name: client-management
    bindPoints:
      - { interface: 0.0.0.0:1280, address: ctrl1.example.org:1280 }
    apis:
      - { binding: edge-client }
      - { binding: edge-management }
      - { binding: fabric }
      - { binding: health-checks }
