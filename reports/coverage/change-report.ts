import { formatCount } from '../../sim/format/text/number-format.ts';
import type { Claim } from '../../sim/index.ts';
import { facts } from '../terminal/columns.ts';
import type { Paint } from '../terminal/paint.ts';
import { formatClaims, outcomeLabel } from '../verdict/verdict-texts.ts';
import { resultOf, claimsOf, verdictOf } from '../verdict/verdict.ts';
import type { Verdict } from '../verdict/verdict.ts';
import { missedLines } from './coverage-report.ts';
import type { ListedPoint } from './coverage-summary.ts';

/** The result of `--changed`, if no run has failed. */
export interface ChangeSummary {
  /** What was tested, such as `the uncommitted work`. */
  readonly change: string;
  /** The numbers of changed source files, and of the changed functions of the nodes. */
  readonly files: number;
  readonly functions: number;
  readonly runs: {
    readonly stored: number;
    readonly seeds: number;
    /** The runs that were left out, because they do not reach the change, and because the options do not fit them. */
    readonly omitted: number;
    readonly unfit: number;
  };
  /** The outermost changed points that no run has reached. */
  readonly missed: readonly ListedPoint[];
  /** What the runs together have left unchecked. */
  readonly gaps: readonly Claim[];
  readonly realMs: number;
}

/** Returns the verdict on a change. A changed branch that has not run leaves it undecided. */
export function changeVerdict({ files, runs, missed, gaps }: ChangeSummary): Verdict {
  return verdictOf([
    ...gaps,
    ...claimsOf('untested', files === 0 || runs.stored + runs.seeds === 0 ? ['the change'] : []),
    ...claimsOf('gap', missed.length > 0 ? ['some changed branches'] : []),
  ]);
}

/** Returns the document of `--changed --json`. */
export function changeDocument(summary: ChangeSummary, requiresComplete: boolean): object {
  const verdict = changeVerdict(summary);
  const { outcome, isComplete } = verdict;
  return {
    schema: 1,
    verdict: resultOf(verdict, requiresComplete),
    outcome,
    complete: isComplete,
    ...summary,
  };
}

/** Formats the result of `--changed`. Its first line is the verdict. */
export function changeReport(summary: ChangeSummary, paint: Paint): string[] {
  const { change, files, functions, runs, missed, gaps } = summary;
  const label = outcomeLabel(changeVerdict(summary).outcome, paint);
  if (files === 0) return [`${label}  ${change} has no changed line of code`];
  const reached = missed.length === 0 ? ', of which every changed branch has run' : '';
  const rows = [
    [
      'changed',
      functions === 0
        ? `${formatCount(files, 'file')}, but no function that the nodes run`
        : `${formatCount(functions, 'function')} of the nodes${reached}`,
    ],
    ['runs', `${formatCount(runs.stored, 'stored scenario')} and ${formatCount(runs.seeds, 'seed')}`],
    ...(runs.omitted > 0
      ? [
          [
            'left out',
            `${formatCount(runs.omitted, 'run')} that had not reached those functions before`,
          ] as const,
        ]
      : []),
    ...(runs.unfit > 0
      ? [
          [
            'left out',
            `${formatCount(runs.unfit, 'stored scenario')} for other options or another system`,
          ] as const,
        ]
      : []),
  ] as const;
  return [
    `${label}  ${change}: no failure in ${formatCount(runs.stored + runs.seeds, 'run')}`,
    ...facts(rows, paint.dim),
    ...(gaps.length === 0 ? [] : ['', paint.bold('Not checked'), ...formatClaims(gaps)]),
    ...(missed.length === 0
      ? []
      : ['', paint.bold('Changed code that no run has reached'), ...missedLines(missed, paint)]),
  ];
}
