accept:
  - race in sell at server.js (items)
