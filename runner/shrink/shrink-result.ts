import type { ShrunkReport } from '../../reports/index.ts';
import type { ShrinkObstacle } from '../backend/shrink-search.ts';

/** The result of shrinking as plain data. The text of its scenario reproduces the run. */
export type SmallestRun = Pick<
  ShrunkReport,
  | 'seed'
  | 'violation'
  | 'text'
  | 'before'
  | 'after'
  | 'attempts'
  | 'realMs'
  | 'ending'
  | 'nearestPass'
  | 'robustness'
>;

/** The result of shrinking that has ended without a run to show. */
export interface NotShrunk extends Pick<ShrunkReport, 'ending'> {
  readonly obstacle: ShrinkObstacle;
}

/** Returns the reason why a failure was not shrunk, with the remedy if there is one. */
export function whyNotShrunk({ obstacle, ending }: NotShrunk): string {
  if (obstacle === 'not-reproduced')
    return 'it does not fail in the same way when its plan is run again with only the violated property';
  if (ending === 'nothing-left') return 'its run cannot be written as a scenario file';
  const before =
    obstacle === 'not-started'
      ? 'before its first run had ended'
      : 'before the run fitted into a scenario file';
  if (ending === 'interrupted') return `shrinking was interrupted ${before}`;
  const limit = ending === 'out-of-time' ? 'time' : 'work';
  return `shrinking reached its ${limit} limit ${before}; allow more time with --shrink-for`;
}
