name: ordinary-failover-shrunk
summary: "objective-measure-balancer-switch-ms as in ordinary-failover, seed 1: The max of balancerSwitchMs is
  too high."
seed: 1
system: controllers
cluster:
  nodes: 3
  config:
    controller: { forwarding: true }
network: { latency: 50ms..200ms }
disk: { latency: 0s..10ms, groupCommit: true }
workload: { clients: 0, rate: 0/s }
balancer: { inter: 2s, fall: 3, rise: 2, handshakes: true, mode: tcp }
duration: 7.2s
recovery: 0s
faults:
  - { at: 5.2s, crash: "@leader" }
requests: []
objectives:
  measures:
    balancerSwitchMs: { max: 1s }
properties: [ objective-measure-balancer-switch-ms ]
shrunkWith:
  simulator: 5bb1c1dff47beef4
  property: objective-measure-balancer-switch-ms
  origin: eJytVttu4zYQ/Zd5pgNfNkFAoEDT7mKxQAqkSNCXwA9jamQxpkiVM7JjBPr3gqQle90FCrT1kzQU53LOmRl/ADoXDlSBfv0AFNBzBTX2TkB/QB0i6NXtPP8U7KyvQIOJyA0o8KEi0PCzI6wowjCsFVj/RkaSu4UCy1/JU8T8XqNjUuAwbimCfl0rcOS30nAOfeW7xffLyK31l6/XkdcKIsXeg36F2YwNeYw2gIIQK+sxHmc1Whf2FEHBbBY2KUm7J1CwQYfeUHw+WDHNb3zT4vtPC4bskrvgmZ4bjJQLyiE+wARf220fUWzIhiriIT+M3jJ46BzolYIGfcUN7ohBS+wpoSTpm+VUXqlHTAcKomUCvRwUGGfJyzOJWL/l5BNFqO3kxbYUegE9IbJBswt1Dfo1m1Rxvc5A/t5TT6DvFXQolrwh0KtycT5F4cy8CV5icK5UsAlBWCJ2X947MkUbtLdmLBvrXIbvncsU2bZv/whCkUGvBpXkc8DEwHYsfBuYbXeS1pbkoXi4O2UzT9BUNpKRpxg2CbCVgi49fkuQ7dGBXoyfZvsVFAq4584aG/x4g0F/GhQ0hFE2hFJ44vPNiYbq6LG15qF661la8vIdXzn48vaE2luwhXHrq8nTYuIjEqcbCal0ei4xHUk8nsuZ8hb0Carrk3xE3d8pl9FywWXK6oFBwz7RAKnFUoc44iwfE61Yg+4E+3gxhSARR9XpYIpxwOivOBoUhC43dfJY/J8B+Kcq5RqqIfFINcWiy4/TW6TqMbv+TA6PZ8fT59MHRbg5XLqeB8cZ7Dw4FtNdFhR6PnrzA5T3FDkLG/bLm/nNHFKl46TI8LWE3MfyfD03pthjsCEDlQRQOrfr3PFUTGo0F8zuc7S1PHVtTkIBOTKjYL6netLuOe3V9dHLlRxG7h/pUuvTYYvvD11HvvriJdpU092n0eqOv6CYZjJ987Wz2yaxdpcNT+RLVy9vi+GZmEul6UokrJIIXQoNCthjx02QlyYSN8FVp4IlonXWbx9Dmm7ZlHT7tceYdsHOh4OfjTM+93ttXRZJho/L6B0xTPxWlnfJuo2h734NbWunHnYo5M0R9OtcZY7WgwJPcggxX6n6zlmTZT2//PpqnrrARXEhprQ0oD9C4po7LMuhwcCgF/cXrWDS6kkqXp5lzB1mKc1PqqxKZmq5LiiMQ5SzLNJxmbN8ZKEWNESsZWZcz3KCx5UE8vbmaZ+vpjz+7VpXxdH9/+Vo8d9Tytv5z544F5qYnJa+/uHSZ8r/SYbhL+O42lk=
