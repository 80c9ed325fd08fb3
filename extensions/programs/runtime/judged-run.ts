import { runVerdict, untestedReasons } from '../../../reports/verdict/run-verdict.ts';
import { claimFields } from '../../../reports/verdict/verdict-texts.ts';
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

/** Judges a run by the rules of every verdict. `required` has the ids of the properties that it must exercise. */
export function judged(result: RunResult, found: RunFindings, required: readonly string[]): JudgedResult {
  const verdict = runVerdict({ ...found, result, required });
  const { observed = [], undecided = [] } = claimFields(verdict);
  const unexercised = verdict.unproven.filter(({ undecided }) => undecided === 0);
  return {
    ...result,
    complete: verdict.isComplete && observed.length === 0,
    undecided: [
      ...(result.neverStarted === undefined ? [] : [`${result.neverStarted} never started`]),
      ...untestedReasons({ ...found, result, required }),
      ...(verdict.lacksEvidence ? unexercised.map(({ id }) => `${id} was never exercised`) : []),
      ...observed,
      ...undecided,
    ],
    warnings: (found.findings ?? []).map(({ text, remedy }) =>
      remedy === undefined ? text : `${text}. ${remedy}`,
    ),
  };
}
