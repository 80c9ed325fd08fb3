cluster:
  dataDir: /var/lib/ziti/raft
  warnWhenLeaderlessFor: 1m30s
  reads: read-index
controller:
  heartbeat:
    base_timeout: 2s
    dynamic_adjustment: true
  state_sync_interval: 5s
ctrl:
  options:
    advertiseAddress: tls:ctrl1.example:1280
discovery:
  seeds: [tls:ctrl2.example:1280, tls:ctrl3.example:1280]
  bootstrapExpect: 3
