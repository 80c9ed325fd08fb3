name: system-shrunk
summary: "no-stock-is-below-zero as in system, seed 5: id 'lamp', stock -1"
system: ../../lockstep/system.ts
seed: 2
network: { latency: 100ms, order: fifo }
disk: { latency: 0s }
duration: 2s
recovery: 0s
requests:
  - { at: 0s, node: bob, body: { url: http://shop:8080/orders, json: { item: lamp } } }
  - { at: 40ms, node: bob, body: { url: http://shop:8080/orders, json: { item: lamp } } }
properties: [ no-stock-is-below-zero ]
