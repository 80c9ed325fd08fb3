name: no-majority
summary: Two of three voters are down when the plan ends
cluster: { nodes: 3 }
duration: 3s
faults:
  - { at: 2s, crash: ctrl1 }
  - { at: 2s, crash: ctrl2 }
