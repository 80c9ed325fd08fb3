/** A JUnit test suite: one run, one campaign, or one search for known bugs. */
export interface JunitSuite {
  /** The scenario's name (with the seed, for a single run), or `mutants`. */
  readonly name: string;
  /** The user's system or scenario, as a relative path. Reporters annotate it, and otherwise guess a file from a name. */
  readonly file?: string;
  /** The suite's metadata, such as its seeds and its hash. */
  readonly properties: readonly (readonly [name: string, value: string])[];
  readonly cases: readonly JunitCase[];
  /** The report as a terminal would show it. May be empty. */
  readonly output: string;
}

/** A JUnit test case: one property, one known bug, or the `completed` case of a suite. */
export interface JunitCase {
  /** The case's name. It is stable across builds, so that CI servers can track it. */
  readonly name: string;
  /** The wall-clock time in milliseconds. It is 0 for properties, which are all checked in the same runs. */
  readonly realMs: number;
  readonly outcome: JunitOutcome;
}

/** How a test case ended. */
export type JunitOutcome =
  /** The case passed. `details` is optional output. */
  | { readonly kind: 'held'; readonly details?: string }
  /** The property was not exercised, and is not required. */
  | { readonly kind: 'skipped'; readonly why: string }
  /** The case failed (`failure`), or it has no result although one is required (`error`). */
  | {
      readonly kind: 'failure' | 'error';
      /** A one-word category, by which CI servers group failures. */
      readonly type: string;
      /** A one-line summary of the failure. */
      readonly message: string;
      /** The details that the reader of a failed build needs, including what to do. */
      readonly text: string;
    };

/**
 * The name of the case that reports whether all requested work was done. It carries the suite's whole
 * duration.
 */
export const COMPLETED = 'completed';

/** Returns a suite that has no cases yet. */
export function emptySuite(name: string): JunitSuite {
  return { name, properties: [], cases: [], output: '' };
}

/** Returns the suite with an error recorded in its `completed` case. */
export function suiteWithError(suite: JunitSuite, type: string, message: string, text: string): JunitSuite {
  const before = suite.cases.find(({ name }) => name === COMPLETED);
  const broken: JunitCase = {
    name: COMPLETED,
    realMs: before?.realMs ?? 0,
    outcome: { kind: 'error', type, message, text },
  };
  return { ...suite, cases: [broken, ...suite.cases.filter((each) => each !== before)] };
}

/** The number of cases with this outcome. */
export function countCases({ cases }: JunitSuite, kind: JunitOutcome['kind']): number {
  return cases.filter(({ outcome }) => outcome.kind === kind).length;
}
