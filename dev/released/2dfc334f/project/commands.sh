lockstep --seeds 1..3 --system ./voters.ts --jobs 1 --json > documents/consensus.json # 0
lockstep --seed 1 --scenario ./after-election.yaml --require-complete --json > documents/after-election.json # 0
lockstep check-config haproxy.cfg --json > documents/check-haproxy.json # 0
lockstep --seed 1 --scenario ./balanced.yaml --config haproxy.cfg --json > documents/balanced-run.json # 0
lockstep --seed 1 --scenario ./undecided.yaml --require-complete # 4
