lockstep --seeds 4..7 --system ./accepted.ts --jobs 1 --json > documents/accepted.json # 0
lockstep --seeds 1..3 --system ./waiting.ts --jobs 1 --json > documents/waiting.json # 0
