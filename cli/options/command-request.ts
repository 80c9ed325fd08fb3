import type { CampaignRequest, RunRequest } from '../../runner/backend/run-request.ts';

/** How results are shown. */
export interface ShowOptions {
  readonly json: boolean;
  readonly quiet: boolean;
  /** Whether the tables come before the summary; absent: they do not. */
  readonly verbose?: boolean;
}

/** Of those whose results CI servers read. */
export interface JunitOptions {
  /** Path of the JUnit XML that is to be written; null: none. */
  readonly junit: string | null;
}

/** The command line of a single run. */
export interface RunCommand extends Omit<RunRequest, 'detail'>, ShowOptions, JunitOptions {
  readonly command: 'run';
}

/** The command line of a campaign. */
export interface CampaignCommand extends CampaignRequest, ShowOptions, JunitOptions {
  readonly command: 'campaign';
}
