accept:
  - race POST /orders (items)
