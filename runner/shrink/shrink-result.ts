import type { ShrunkReport } from '../../reports/index.ts';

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
