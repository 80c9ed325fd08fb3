lockstep list properties --quiet > property-ids.txt # 0
lockstep list scenarios --quiet > scenario-ids.txt # 0
lockstep explain ./outage.yaml --for 10m --json > documents/explain.json # 0
lockstep --scenario ./outage.yaml --properties one-leader-per-term --explain --explain-for 10m --json > documents/explained-run.json # 0
lockstep explore --system ./tickets.ts --requests 2 --crashes 1 --timers 0 --duplicates 0 --depth 20 --memory 500MB --strategy breadth --jobs 1 --out explored --json > documents/violated-explore.json # 1
lockstep explore --system ./tickets.ts --requests 1 --crashes 0 --duplicates 0 --no-reduction --jobs 1 --json > documents/explore.json # 0
lockstep check-history history.jsonl --model register --initial 0 --quiet # 1
lockstep --seed 1 --scenario ./raft.yaml --upgrade-from HEAD # 2
lockstep try not-installed --property oneOwner --call lock # 2
lockstep ctl recover --yes # 2
