lockstep --seeds 1..2 --system ./raft-cluster.ts --jobs 1 --json > documents/operations.json # 0
lockstep --seed 1 --scenario ./two-removals.yaml --json > documents/two-removals.json # 0
lockstep --seed 1 --scenario ./works-after-isolation.yaml --json > documents/acceptance.json # 0
lockstep --seed 1 --scenario ./two-regions.yaml --json > documents/regions.json # 0
lockstep check-config haproxy.cfg --require-complete --json > documents/check-haproxy-complete.json # 0
