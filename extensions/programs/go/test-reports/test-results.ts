import type { Micros } from '../../../../sim/index.ts';
import type { Seed } from '../../../../reports/seed.ts';

/** Why a run of a Go test has failed. `check` is a call of `t.Error`, `t.Fatal` or the like. */
export type TestFailureKind =
  | 'check'
  | 'panic'
  | 'deadlock'
  | 'timeout'
  | 'leak'
  | 'exit'
  | 'assertion'
  | 'runaway';

/** How one run of a Go test has ended. */
export type TestOutcome =
  | { readonly kind: 'passed' | 'skipped' }
  /** The patterns have excluded the test, or all its subtests. */
  | { readonly kind: 'excluded' }
  /** The run has no verdict. */
  | { readonly kind: 'stopped'; readonly cause: string }
  | {
      readonly kind: 'failed';
      readonly failure: TestFailureKind;
      /** One line that says what has happened. */
      readonly summary: string;
      /** The file and line of the check, the panic or the blocked goroutine, if there is one. */
      readonly line?: string;
      /** The output, stack or goroutines that show it. */
      readonly details: readonly string[];
    };

/** One run of a Go test. */
export interface TestRun {
  readonly seed: Seed;
  readonly outcome: TestOutcome;
  /** All that its process has printed, or its own part of a shared process's output. It is empty if nobody needs it. */
  readonly output: readonly string[];
  /** The parts of Linux that the test has called, and that are not simulated. */
  readonly refused: readonly string[];
  /**
   * The parts of Linux, hosts, commands and system files that the simulated machine lacks, and that the test has asked for
   * between its beginning and its first failure.
   */
  readonly lacks: readonly string[];
  /** How the seed has scheduled the goroutines. */
  readonly schedule: string;
  /** The number of processors that the machine has reported. */
  readonly processors: number;
  /** The values of `-run` and `-skip` for its process, and whether that was the one of the whole package. */
  readonly selection: { readonly run: string; readonly skip: string | null; readonly isShared: boolean };
  /** The number of other tests that have begun in its process. */
  readonly companions: number;
  /** The moments that explain its failure, each as the number of times that a goroutine had stopped. */
  readonly failurePositions: readonly number[];
  /** The last switches between goroutines before the failure, the oldest first. Only a repeated run has them. */
  readonly switches: readonly string[];
  /** The stalls before the failure, the oldest first. Only a repeated run has them. */
  readonly stalls: readonly string[];
  readonly virtualMicros: Micros;
  /** An estimate of its whole process's CPU time in milliseconds, which is the same on every machine. */
  readonly cost: number;
  readonly realMs: number;
  /** A hash of the run's events and output. */
  readonly hash: string;
}

/** The runs of a test that have failed in the same way, at the same line. */
export interface TestFailure {
  readonly seeds: readonly Seed[];
  /** One of these runs, and the command that repeats it. */
  readonly shown: TestRun;
  readonly replay: string;
}

/** The result of a Go test with all its seeds. */
export interface TestResult {
  readonly name: string;
  readonly status: 'passed' | 'failed' | 'skipped' | 'not-run';
  /** It is 0 for a test that cannot be compiled for the simulated machine. */
  readonly runs: number;
  readonly failedSeeds: readonly Seed[];
  /** The first run that has failed, or else the first that decides the status. */
  readonly shown: TestRun;
  /** Its distinct failures in the simulation, beginning with that of `shown`. */
  readonly failures: readonly TestFailure[];
  /** Set if it has had only a few seeds, because they cost too much for the default budget. */
  readonly isExpensive?: true;
  /** For a test that is not run: what it needs. */
  readonly cause?: string | undefined;
  /** The earlier tests that have run in its process, because it fails without them. */
  readonly after?: readonly string[];
  /** The command that repeats `shown`. */
  readonly replay: string;
  /** The result of `go test`, if that was run. */
  readonly native?: 'passed' | 'failed' | 'not-run';
  /** The end of the output of `go test`, unless it has passed. */
  readonly nativeOutput?: readonly string[];
  readonly realMs: number;
}

/** The result of a Go package. */
export type PackageResult = { readonly importPath: string; readonly realMs: number } & (
  | { readonly kind: 'no-test-files' }
  | { readonly kind: 'not-built'; readonly errors: string }
  /** `isCutShort` is set if Ctrl-C or an error came before the last run. */
  | { readonly kind: 'tested'; readonly tests: readonly TestResult[]; readonly isCutShort?: true }
);

/** The tests of packages, in order. */
export function testsOf(packages: readonly PackageResult[]): readonly TestResult[] {
  return packages.flatMap((each) => (each.kind === 'tested' ? each.tests : []));
}
