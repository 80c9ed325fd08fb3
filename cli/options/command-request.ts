import type {
  CampaignRequest,
  ChangeRequest,
  ComparisonRequest,
  RunRequest,
} from '../../runner/backend/run-request.ts';

/** The options that select the output format. */
export interface ShowOptions {
  readonly json: boolean;
  readonly quiet: boolean;
  /** Whether the detailed tables are printed before the summary. Default: false. */
  readonly verbose?: boolean;
  /** Whether an incomplete result fails. Default: false. */
  readonly requiresComplete?: boolean;
}

/** The options of the commands that can write JUnit XML. */
export interface JunitOptions {
  /** The path of the JUnit XML file to write, or null for none. */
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

/** The command line of a comparison of settings. */
export interface ComparisonCommand extends ComparisonRequest, ShowOptions {
  readonly command: 'comparison';
}

/** The command line of `--changed`. */
export interface ChangeCommand extends ChangeRequest, ShowOptions {
  readonly command: 'changed';
}
