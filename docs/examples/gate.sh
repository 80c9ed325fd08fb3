#!/usr/bin/env bash
# A gate for CI, to be copied and changed: docs/guides/ci.md explains it.
#
#   gate.sh commit   for each commit: what has failed before, then fresh seeds that the commit's hash decides
#   gate.sh night    for each night: as many more seeds as the time allows
#
# It is started in the top folder. It continues after a failure, so that one build reports everything, and ends with the
# most severe exit code: 130, 5, 3, 2, 1 and 4, in this order. Keep the folder of results as a build artifact.
#
# These environment variables change what it does. Their defaults are in the code below.
#
#   SIM           the command that starts Lockstep; in your own project, set it to `npx --no-install lockstep`
#   SCENARIOS     the scenarios to run
#   SEEDS         fresh seeds for each scenario
#   NIGHT_TIME    real time for each scenario at night
#   SHRINK_TIME   time limit for shrinking each kind of failure
#   REGRESSIONS   the list of earlier failures: on each line the options of one run, and its cause after ` #`
#   RESULTS       the folder of results, with JUnit XML in junit/, and traces and reports in out/
#   COMMIT        decides the fresh seeds; for a pull request, set it to the last commit of the branch, because
#                 the merge commit changes whenever the target branch does
#   DAY           decides the nightly seeds, such as 20261130
set -euo pipefail

scenarios=${SCENARIOS:-chaos swarm membership dynamic-membership status-convergence}
seeds=${SEEDS:-50}
night_time=${NIGHT_TIME:-30m}
shrink_time=${SHRINK_TIME:-60s}
regressions=${REGRESSIONS:-$(dirname "$0")/regressions.txt}
results=${RESULTS:-results}
read -r -a sim <<<"${SIM:-npm run -s sim --}"

worst=0
summary=()

meaning() {
  case $1 in
    0) echo 'passed' ;;
    1) echo 'a property was violated' ;;
    2) echo 'an option, a scenario or a file was wrong' ;;
    3) echo 'a run was not deterministic' ;;
    4) echo 'vacuous: nothing was tested, or not all that is required' ;;
    5) echo 'a fault in Lockstep itself' ;;
    130) echo 'interrupted' ;;
    *) echo 'it ended without a result' ;;
  esac
}

# step NAME OPTION…: one run or campaign, with a JUnit file of its own.
step() {
  local name=$1 code=0
  shift
  printf '\n== %s: %s\n' "$name" "${sim[*]} $*"
  "${sim[@]}" "$@" --shrink-for "$shrink_time" --out "$results/out/$name" --junit "$results/junit/$name.xml" || code=$?
  summary+=("$(printf '%-4s %-36s %s' "$code" "$name" "$(meaning "$code")")")
  if (($(severity "$code") > $(severity "$worst"))); then worst=$code; fi
  if ((code == 130)); then finish; fi
}

# severity CODE: its rank. An unknown exit code, such as 137 of a process that was killed, is as severe as a fault.
severity() {
  case $1 in
    0) echo 0 ;;
    4) echo 1 ;;
    1) echo 2 ;;
    2) echo 3 ;;
    3) echo 4 ;;
    130) echo 6 ;;
    *) echo 5 ;;
  esac
}

finish() {
  printf '\n%s\n' 'Exit code, step, meaning:'
  ((${#summary[@]} == 0)) || printf '%s\n' "${summary[@]}"
  exit "$worst"
}

# The list with a line feed at the end of each line. It is UTF-8, or UTF-16 with a byte order mark.
plain_list() {
  node -e '
    const bytes = fs.readFileSync(0);
    const encoding = { fffe: "utf-16le", feff: "utf-16be" }[bytes.toString("hex", 0, 2)] ?? "utf-8";
    const text = new TextDecoder(encoding, { fatal: true }).decode(bytes);
    assert(!text.includes("\0"));
    process.stdout.write(text.replace(/\r\n?/g, "\n"));
  ' --input-type=commonjs <"$1" 2>/dev/null
}

# refuse_line NUMBER REASON
refuse_line() {
  printf '%s:%s: %s\n' "$regressions" "$1" "$2" >&2
  exit 2
}

# Each line has the options of one run that failed once, as the report gives them: `--seed 17 --scenario calm`. Quotes are
# read as a shell reads them, but nothing is expanded. A comment begins with # after a space.
fixed_regressions() {
  local list line bare words word number=0
  local -a options
  if [[ ! -f $regressions ]]; then
    printf 'no file %s: REGRESSIONS names it, and it may be empty\n' "$regressions" >&2
    exit 2
  fi
  list=$(plain_list "$regressions") || refuse_line 1 'the list cannot be read as UTF-8'
  while IFS= read -r line <&3 || [[ -n $line ]]; do
    number=$((number + 1))
    line=$(LC_ALL=C sed -E 's/(^|[[:space:]])#.*//' <<<"$line")
    [[ $line =~ [^[:space:]] ]] || continue
    bare=$(LC_ALL=C sed -E "s/'[^']*'//g" <<<"$line")
    [[ $bare != *'#'* ]] || refuse_line "$number" 'put a space before the comment, or quotes around a text with #'
    words=$(xargs printf '%s\n' <<<"$line" 2>/dev/null) || refuse_line "$number" 'a quote is not closed; a # after a space begins a comment'
    options=()
    while IFS= read -r word; do options+=("$word"); done <<<"$words"
    step "regression-$number" "${options[@]}" --quiet
  done 3<<<"$list"
}

# The first twelve digits of a commit's hash, as a number: each commit tries other seeds, and the same ones again if it is
# built again.
fresh_seeds() {
  local commit=${COMMIT:-$(git rev-parse HEAD)} first scenario
  if [[ ! $commit =~ ^[0-9a-f]{12} ]]; then
    printf 'COMMIT is to be a hash of 12 or more digits from 0 to f, not %s\n' "$commit" >&2
    exit 2
  fi
  first=$((16#${commit:0:12}))
  for scenario in $scenarios; do
    step "fresh-$scenario" --scenario "$scenario" --seeds "$first..$((first + seeds - 1))"
  done
}

# A million seeds for each day, so that no night repeats another. How far it comes depends on the machine; which seed failed
# is in the report.
night() {
  local day=${DAY:-$(date -u +%Y%m%d)} scenario
  for scenario in $scenarios; do
    step "night-$scenario" --scenario "$scenario" --seeds "${day}000000.." --for "$night_time"
  done
}

case ${1-} in
  commit)
    fixed_regressions
    fresh_seeds
    ;;
  night) night ;;
  *)
    printf 'usage: %s commit|night\n' "$0" >&2
    exit 2
    ;;
esac
finish
