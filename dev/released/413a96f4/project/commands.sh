lockstep --seed 1 --scenario ./measured.yaml --set base_timeout=2s --json > documents/measured-run.json # 0
lockstep --seed 1 --scenario ./measured.yaml --objective failoverMs.max=1ms --no-shrink --json > documents/missed-objective.json # 1
lockstep --seeds 1..1 --scenario ./measured.yaml --vary base_timeout=2s,9s --jobs 1 --json > documents/vary.json # 0
lockstep --seeds 1..2 --system ./tickets.ts --coverage --jobs 1 --json > documents/coverage.json # 0
