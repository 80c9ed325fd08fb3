import { asCalled } from '../../reports/index.ts';

/** Stands below the help of the command. */
export const EXAMPLES = asCalled(`Examples:
  npm run sim -- --seed 42                         one run of the controller cluster: a verdict on
                                                   each of its four documented properties
  npm run sim -- --seed 42 --scenario isolation    another scenario
  npm run sim -- --scenario ./mine.yaml --trace    your own, with a seed drawn for you and a trace
  npm run sim -- --seeds 1..2000                   a campaign over two thousand fault plans, on all
                                                   cores; the result is the same with --jobs 1
  npm run sim -- --seeds 1..2000 --resume          what Ctrl-C has stopped goes on
  npm run sim -- --for 10m --scenario membership   as many as ten minutes allow, from seed 1 on
  npm run sim -- --until-covered --for 10m --scenario swarm
                                                   only until every state was seen that a campaign
                                                   should see (kind sometimes in list properties)
  npm run sim -- --system ./lock.ts --seeds 1..200 a system of your own (see docs/systems.md), or a
                                                   server as it is, such as one with express (see
                                                   docs/programs.md)
  npm run sim -- --seed 1 --scenario slow-network --config ctrl1.yaml
                                                   what your controllers' settings do there
  npm run sim -- check-config ctrl1.yaml           whether that file is right, and what it comes to
  npm run sim -- check-history h.jsonl --model kv  whether what your own clients saw is linearizable
  npm run -s sim -- --seeds 1..200 --json          for a program to read
  npm run sim -- --seeds 1..200 --junit r.xml      for a CI server to read (see docs/ci.md)
  npm run sim -- --seeds 1..50 --mutant no-noop    whether a known bug is found
  npm run sim -- replay reports/out/chaos-17/trace.jsonl
                                                   a failure once more, event by event

When a property is violated, the run is repeated with its trace: what was expected, what was seen,
the events that led there and the command that replays them are printed, and kept in reports/out.

Exit codes:
  0  nothing was violated
  1  a property was violated, a replay reproduced a violation, mutants missed a known bug, or a
     history is not linearizable
  2  an option, a scenario, a configuration, a trace or a history was wrong, or a file could not be
     written
  3  a run was not deterministic, or a replay diverged from its trace
  4  a campaign never exercised a property that its scenario or --properties asks for, or nothing
     succeeded that was tried in it; or a history has no completed operation, or the search for its
     order reached its limit
  5  a fault in Lockstep itself
130  interrupted: what was known by then was printed
`);
