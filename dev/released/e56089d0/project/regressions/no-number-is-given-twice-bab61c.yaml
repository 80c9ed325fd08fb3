name: numbers-shrunk
summary: "no-number-is-given-twice as in numbers, seed 5: false (return { seen: '…' } instead to show what was seen)"
system: ../numbers.ts
seed: 5
network: { latency: 1ms, order: fifo }
disk: { latency: 0s }
duration: 1s
recovery: 0s
faults:
  - { at: 0s, crash: counter, for: 1us, onSave: 1 }
requests:
  - { at: 0s, node: ann, body: next }
  - { at: 100ms, node: ann, body: next }
properties: [ no-number-is-given-twice ]
shrunkWith:
  simulator: 55c1d4199880efa3
  property: no-number-is-given-twice
  nearby: 20/20
  origin: eJy1WMlu2zAQ/Zc5EylXbecCvRboMfCBkahYjUy6pJTUMPTvBWUnTQpWok3HJ0ueGc763tBHkH1vXlQD1f0R5AAVRtDKsR+gOkJrLFQEzx8ET51uoILaSrcFBNo0yj+aUQ/KwjSh/xjI0tTJ4vFS6wXdfFUXwctWaa+goRIIjIYKnHxWDUwLPkUmJWxd6UXjNLvCOIl2PaocH2yzWNu0TGwVQhMNlNf3Ckt0PVGfiuWqLztPi8TTaeqUE57oQZR+uOdXBoolhnYeyNTeuCw4+m7o1mcuGuLicWKxHinduKxLljFk5eC4Sn3ICI9M9DIPRXRRFECEgXeNMVKHV3xae64Q5XI5RWrKIzD1OqZboegIpkmK6yZ5SWyXzwl+BRw+jSNIJIFuEHT6p6oHvzITBJ37prSycn4e7KgQWOX2Rjv1YyutggrfCQR2nB2qjW67x9HKoTPzi51pxt6fcPdFj7sHZd3d4ACd33/tHpUboAImM9woSeQDbkndtoBgb03bedUj1L2pn5z/1tiuHb7vd3OJJgRN5578+14OStcHqO4xmnO4mRBoNbwYO//ejPu+q+Wg5sz8lfay6NRtGwS9cc7Hg31SbaMsVNB2rfEFA6f6c1b02PcI3F6eQt5K494GBvv01OZZ2cMbNnhH3cENagfVa0ImBPv+ZGCuk3u7n4iMzWaSkIJRmgesXAJWjGUhE5dCMWNn/r6afXmBQxm5bB3NBOYBIze6P5GCz5CTggUU85ndk/ZmSoosFOdlV1SaC0ZDrsSvPYyVIuTIDTdFjmlwVC5ZsDghRXBQbneJFEQUZeiIC0lOMJYHB/KWt2lREhqsfPTYbzwA/hqVewdplOLTdDyY5gAVaPV7+Kcg5/PzbP7nIUKSYJ7zOFGKC1JGihIuYkUpobEOMHHO6rooL1isaJ6XkaKMvuLtuqigRWSxOCvKyGTxoogtrMA0trCCMZ5HihbsDBb/F/U7g6uVlrYzXuK0r4Cnfk/7Ypr+AB9OD7w=
