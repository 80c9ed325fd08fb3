# The settings of a controller, all in one file. There is no list of members: a controller knows its own
# address and where to look. `reads` is Lockstep's: reads stay right when a machine was suspended.
raft:
  dataDir: /var/lib/ziti/raft
  warnWhenLeaderlessFor: 1m30s
  reads: read-index

controller:
  heartbeat:
    base_timeout: 2s
    dynamic_adjustment: true
  state_sync_interval: 5s

ctrl:
  listener: tls:0.0.0.0:1280
  options:
    advertiseAddress: tls:ctrl1.example:1280

discovery:
  seeds: [tls:ctrl2.example:1280, tls:ctrl3.example:1280]
  bootstrapExpect: 3
