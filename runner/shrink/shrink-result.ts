import type { ShrunkReport } from '../../reports/index.ts';

/** The smallest run that was found to fail as another one did, as plain data: its scenario's text gives it again. */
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
