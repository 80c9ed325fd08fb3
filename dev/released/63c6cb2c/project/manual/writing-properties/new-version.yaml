name: new-version
summary: the shop gets a new version, and customers hardly notice
system: ./lamp-shop.ts
generate: [requests]
duration: 1m
faults:
  - { at: 30s, crash: shop, for: 4s }
objectives: { outage: 3s }
