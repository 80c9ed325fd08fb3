name: measured
summary: The leader crashes once, and two measures have objectives
system: controllers
cluster: { nodes: 3 }
duration: 20s
faults:
  - { at: 8s, crash: '@leader', for: 10s }
objectives:
  measures:
    statusConvergenceMs: { p99: 3s, max: 3s }
    falselyOffline: { max: 0 }
