# Every setting of a controller, none with its default, and the sections that OpenZiti has besides.
v: 3

identity:
  cert: /etc/ziti/pki/ctrl1.cert
  server_cert: /etc/ziti/pki/ctrl1.chain.pem
  key: /etc/ziti/pki/ctrl1.key
  ca: /etc/ziti/pki/cas.pem

trustDomain: example.org

cluster:
  dataDir: /var/lib/ziti/raft
  electionTimeout: 2s
  heartbeatTimeout: 1500ms
  leaderLeaseTimeout: 1.2s
  heartbeatInterval: 200ms
  clockDriftBound: 400ppm
  maxAppendEntries: 32
  maxInflight: 8
  snapshotThreshold: 400
  trailingLogs: 300
  maxPending: 128
  maxSessions: 32
  maxApplyBatch: 16
  applyDelay: 1ms
  preferredLeader: true
  warnWhenLeaderlessFor: 30s
  criticalWhenLeaderlessFor: 2m
  leaderlessEndsAfter: 3s
  commitTimeout: 50ms
  snapshotInterval: 2m
  logLevel: INFO
  restartSelfOnSnapshot: false
  commandHandler: { maxQueueSize: 250 }
  reads: read-index

ctrl:
  listener: tls:0.0.0.0:6262
  options:
    advertiseAddress: tls:ctrl1.example.org:6262

controller:
  heartbeat: { base_timeout: 3s, dynamic_adjustment: false, interval: 300ms }
  state_sync_interval: 6s
  join: { timeout: 20s, stepTimeout: 4s, bindTimeout: 10s, reservationTime: 50s }

discovery:
  seeds: ['tls:ctrl2.example.org:6262']
  bootstrapExpect: 2
  retry: { min: 2s, max: 30s }

eviction: { after: 1m, minVoters: 4 }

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
