import { withActualCommand } from '../../reports/command-name.ts';

/** The introduction with which `--help` begins. */
export const MAIN_USES =
  withActualCommand(`Runs a system on a virtual clock, injects faults, and checks properties. One seed gives one run.

Examples:
  npm run sim -- --seed 42                         test the built-in Raft cluster
  npm run sim -- check --in-place -- npm test      find races in your Node service
  npm run sim -- init                              create an example of a protocol`);

/** The last lines of `--help`. */
export const MORE_HELP =
  '"help run" and "help COMMAND" print all options. The manual starts at docs/README.md.';

/** The examples and exit codes that follow the options in `help run`. */
export const EXAMPLES = withActualCommand(`Examples:
  npm run sim -- --seed 42 --scenario isolation    another scenario of the controller cluster
  npm run sim -- --scenario ./mine.yaml --trace    your own scenario, with a random seed and a trace
  npm run sim -- --seeds 1..2000                   a campaign over two thousand fault plans, on all
                                                   cores; the result is the same with --jobs 1
  npm run sim -- --seeds 1..2000 --resume          resume after Ctrl-C
  npm run sim -- --for 10m --scenario membership   as many runs as fit in ten minutes, from seed 1
  npm run sim -- --until-reached --for 10m --scenario swarm
                                                   stop once every coverage state is seen (kind
                                                   sometimes in list properties)
  npm run sim -- --seed 1 --scenario slow-network --config ctrl1.yaml
                                                   test your controllers' settings
  npm run -s sim -- --seeds 1..200 --json          machine-readable output
  npm run sim -- --seeds 1..200 --junit r.xml      JUnit XML for a CI server (see docs/results.md)
  npm run sim -- --seeds 1..50 --mutant no-noop    check that a mutant is found

When a property is violated, Lockstep prints the expected and actual values, the events that led to
the violation and the replay command, and saves the report and the trace in reports/out.

Exit codes:
  0  nothing was violated
  1  a property was violated, a replay reproduced a violation, mutants missed a bug, or a
     history is not linearizable
  2  an option, a scenario, a configuration, a trace or a history was invalid, or a file could not
     be written
  3  a run was not deterministic, or a replay diverged from its trace
  4  a campaign never exercised a property that its scenario or --properties requires, or none of
     its requests succeeded; or a history has no completed operation, or its check reached the step
     limit
  5  internal error in Lockstep
130  interrupted: partial results were printed
`);
