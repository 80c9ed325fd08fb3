import { resultOf } from '../reports/verdict/verdict.ts';
import type { ErrorKind, Verdict } from '../reports/index.ts';

/** The exit codes of the command. */
export const EXIT = {
  passed: 0,
  /** A property was violated, a replay reproduced a violation, or a history is not linearizable. */
  violated: 1,
  /** An option, a scenario, a system, a configuration, a trace or a history was wrong, or a file could not be written. */
  badInput: 2,
  /** A repeated run gave a different result, or a replay diverged from its trace. */
  notDeterministic: 3,
  /**
   * A campaign violated nothing, but never exercised a required property, or all its attempts failed. For a
   * history: it has no completed operation, or the check was undecided.
   */
  vacuous: 4,
  /** A check is undecided, and completeness is required. */
  incomplete: 4,
  /** A bug in Lockstep itself. */
  internal: 5,
  interrupted: 130,
} as const;

/** One of the numbers in {@link EXIT}. */
export type ExitCode = (typeof EXIT)[keyof typeof EXIT];

/** The exit code of a verdict. */
export function exitCodeOfVerdict(verdict: Verdict, requiresComplete: boolean): ExitCode {
  return EXIT[resultOf(verdict, requiresComplete)];
}

/** The exit code of an error. */
export function exitCodeOf(kind: ErrorKind): ExitCode {
  switch (kind) {
    case 'usage':
    case 'scenario':
    case 'system':
    case 'configuration':
    case 'trace':
    case 'history':
    case 'output':
      return EXIT.badInput;
    case 'divergence':
    case 'nondeterminism':
      return EXIT.notDeterministic;
    case 'interrupted':
      return EXIT.interrupted;
    case 'internal':
      return EXIT.internal;
  }
}
