name: one-joins
summary: a second controller joins
system: ./leader-online.ts
cluster: { nodes: 1, spares: 1 }
duration: 30s
faults:
  - { at: 15s, start: ctrl2 }
