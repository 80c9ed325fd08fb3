lockstep --seed 1 --system ./no-leader.ts --no-shrink --quiet # 1
lockstep --seed 37 --system ./tickets.ts --keep --out kept --json > documents/kept-run.json # 1
