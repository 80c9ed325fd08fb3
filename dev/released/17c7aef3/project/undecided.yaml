name: undecided
summary: The run ends while a request is still open
system: ./silent-system.ts
duration: 1s
recovery: 70s
requests:
  - { at: 500ms, node: ann, body: { url: http://server:8080 } }
