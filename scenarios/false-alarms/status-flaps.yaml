# yaml-language-server: $schema=../schema/scenario.schema.json
# Heartbeats arrive after the controllers' timeout, so the leader keeps recording members as online or offline. There is
# no moment at which every entry has arrived everywhere, although each one arrives in time.
# npm run sim -- --scenario ./scenarios/false-alarms/status-flaps.yaml --seed 1
name: status-flaps
summary: the recorded status of members changes without end
system: controllers
cluster:
  {
    nodes: 3,
    config:
      { controller: { heartbeat: { base_timeout: 300ms, dynamic_adjustment: false, interval: 140ms } } },
  }
network: { latency: 50ms..200ms, clientLatency: 1ms..5ms }
workload: { clients: 1, rate: 1/s }
duration: 20s
properties: [recovers]
