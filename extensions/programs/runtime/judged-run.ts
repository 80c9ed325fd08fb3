import { runVerdict } from '../../../reports/verdict/run-verdict.ts';
import { formatClaim } from '../../../reports/verdict/verdict-texts.ts';
import type { RunFindings, RunResult } from '../../../sim/index.ts';

/** The result of a run, and what the command's summary of that run would say against it. */
export interface JudgedResult extends RunResult {
  /** Whether the run has tested something, has exercised the system's properties, and has decided every check. */
  readonly complete: boolean;
  /** One sentence for each reason why it is not complete. */
  readonly undecided: readonly string[];
  /** The run's warnings, each followed by its hint. */
  readonly warnings: readonly string[];
}

/**
 * Judges a run by the rules of every verdict. `required` has the ids of the properties that it must exercise. A failure that
 * violates no property becomes the violation, because callers look only at that.
 */
export function judged(run: RunFindings & { result: RunResult }, required: readonly string[]): JudgedResult {
  const { result, findings = [] } = run;
  const { isComplete, observed, untested, undecided } = runVerdict({ ...run, required });
  const [violation = result.violation] = observed.map(({ id = '', text, remedy }) => ({
    property: id,
    message: text,
    expected: 'no such failure',
    seen: text,
    node: null,
    others: [],
    atMicros: result.virtualMicros,
    event: result.events,
    ...(remedy !== undefined && { remedy }),
  }));
  return {
    ...result,
    ...(violation !== null && { verdict: 'violated', violation }),
    complete: isComplete,
    undecided: [...untested, ...undecided].map(formatClaim),
    warnings: findings.map(({ text, remedy }) => (remedy === undefined ? text : `${text}. ${remedy}`)),
  };
}
