lockstep --seed 1 --system ./journals.ts --no-shrink --quiet # 1
lockstep --seed 1 --scenario ./no-majority.yaml --properties one-leader-per-term --json > documents/no-majority.json # 0
lockstep --seed 1 --scenario ./undecided.yaml --json > documents/undecided-run.json # 0
lockstep --seeds 1..2 --scenario ./undecided.yaml --jobs 1 --json > documents/undecided-campaign.json # 4
