lockstep --version # 0
lockstep --seed 7 --scenario ./raft.yaml --properties linearizable,one-leader-per-term --trace --report --json > documents/run.json # 0
lockstep --seed 7 --scenario ./controllers.yaml --config ctrl1.yaml --nodes 3 --duration 2s --verbose # 0
lockstep --seed 37 --system ./tickets.ts --shrink-for 10s --out out --json > documents/violated-run.json # 1
lockstep --seed 1 --system ./server-system.ts --no-shrink --junit junit.xml --json > documents/violated-programs.json # 1
lockstep --seed 1 --system ./dice.ts --quiet # 3
lockstep --seed 7 --scenario ./missing.yaml --json > documents/error.json # 2
lockstep --seed 1 --mutant vote-not-persisted --out mutant --quiet # 1
lockstep --seeds 36..38 --system ./tickets.ts --jobs 1 --out campaign --report --json > documents/violated-campaign.json # 1
lockstep --seeds 1..2 --scenario ./raft.yaml --properties linearizable,log-matching --jobs 1 --resume --json > documents/campaign.json # 0
lockstep --until-failure --system ./tickets.ts --jobs 1 --no-shrink --quiet # 1
lockstep --until-covered --system ./account.ts --jobs 1 --no-shrink --quiet # 1
lockstep --until-sure 1/2 --system ./account.ts --jobs 1 --no-shrink --quiet # 1
lockstep --for 10ms --scenario ./raft.yaml --properties promoted-when-caught-up,reads-by-lease --jobs 1 --quiet # 4
lockstep --seeds 31..38 --shard 1/2 --system ./tickets.ts --jobs 1 --out shards --quiet # 0
lockstep --seeds 31..38 --shard 2/2 --system ./tickets.ts --jobs 1 --out shards --quiet # 1
lockstep merge shards --out merged --report --junit merged.xml --json > documents/merge.json # 1
lockstep replay out/tickets-37/trace.jsonl --junit replay.xml --json > documents/replay.json # 1
lockstep show out/tickets-37/trace.jsonl --json > documents/show.json # 0
lockstep show out/tickets-37/trace.jsonl --text --from 0:01 --to 0:20 --node ann,office --json > documents/show-text.json # 0
lockstep show out/tickets-37/trace.jsonl --export mermaid --json > documents/show-export.json # 0
lockstep show out/tickets-37/trace.jsonl --export shiviz --text --quiet # 0
lockstep show out/tickets-37/trace.jsonl --export perfetto --quiet # 0
lockstep why out/tickets-37/shrunk/trace.jsonl --for 2s --report --json > documents/why.json # 0
lockstep check-config ctrl1.yaml --json > documents/check-config.json # 0
lockstep check-config wrong.yaml --json > documents/check-config-mistakes.json # 2
lockstep check-history history.jsonl --model register --json > documents/check-history.json # 1
lockstep check-history history.jsonl --model register --steps 1 --json > documents/check-history-undecided.json # 4
lockstep list --quiet > ids.txt # 0
lockstep list scenarios --json > documents/list-scenarios.json # 0
lockstep list mutants --verbose # 0
lockstep list properties --system ./server-system.ts --json > documents/list-properties.json # 0
lockstep mutants --only prevote-counted-as-vote --seeds 1..1 --jobs 1 --shrink --junit mutants.xml --json > documents/mutants.json # 0
lockstep init --json > documents/init.json # 0
lockstep worker # 2
lockstep ctl list # 2
lockstep controller # 2
lockstep replay mutant/chaos-1/shrunk/trace.jsonl --mutant vote-not-persisted --quiet # 1
lockstep show mutant/chaos-1/shrunk/trace.jsonl --mutant vote-not-persisted --quiet # 0
lockstep replay out/tickets-37/trace.jsonl --verbose # 1
lockstep merge shards --out merged --quiet # 1
lockstep check-config ctrl1.yaml --quiet # 0
lockstep check-history history.jsonl --model kv --verbose # 2
lockstep list properties --system ./sentences.ts --quiet > sentence-ids.txt # 0
