import { withActualCommand } from '../../reports/index.ts';

/** The commands for the main uses, with which `--help` begins. */
export const MAIN_USES = withActualCommand(`Test the built-in controller cluster (docs/getting-started.md):
  npm run sim -- --seed 42                         one run with faults, and its verdict
Test your Node service (docs/test-a-service.md):
  npm run sim -- check -- npm run test:e2e         find races, with the requests of your tests
  npm run sim -- init postgres                     create an example service with PostgreSQL
Test your protocol (docs/test-a-protocol.md):
  npm run sim -- init                              create an example, lockstep/tickets.ts
  npm run sim -- --system FILE --seeds 1..200      run it, or your own system, with 200 seeds
After a failure (docs/debugging.md):
  npm run sim -- replay FILE                       repeat the run from its trace, event by event`);

/** The examples and exit codes that follow the options in `--help`. */
export const EXAMPLES = withActualCommand(`More examples:
  npm run sim -- --seed 42 --scenario isolation    another scenario of the controller cluster
  npm run sim -- --scenario ./mine.yaml --trace    your own scenario, with a random seed and a trace
  npm run sim -- --seeds 1..2000                   a campaign over two thousand fault plans, on all
                                                   cores; the result is the same with --jobs 1
  npm run sim -- --seeds 1..2000 --resume          resume after Ctrl-C
  npm run sim -- --for 10m --scenario membership   as many runs as fit in ten minutes, from seed 1
  npm run sim -- --until-covered --for 10m --scenario swarm
                                                   stop once every coverage state is seen (kind
                                                   sometimes in list properties)
  npm run sim -- --seed 1 --scenario slow-network --config ctrl1.yaml
                                                   test your controllers' settings
  npm run sim -- check-config ctrl1.yaml           validate that file and print its settings
  npm run sim -- check-history h.jsonl --model kv  check a client history for linearizability
  npm run -s sim -- --seeds 1..200 --json          machine-readable output
  npm run sim -- --seeds 1..200 --junit r.xml      JUnit XML for a CI server (see docs/testing.md)
  npm run sim -- --seeds 1..50 --mutant no-noop    check that a known bug is found
  npm run sim -- replay reports/out/chaos-17/trace.jsonl
                                                   replay a failure, event by event

When a property is violated, Lockstep prints the expected and actual values, the events that led to
the violation and the replay command, and saves the report and the trace in reports/out.

Exit codes:
  0  nothing was violated
  1  a property was violated, a replay reproduced a violation, mutants missed a known bug, or a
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
