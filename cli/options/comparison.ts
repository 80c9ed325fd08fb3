import type { ComparisonCommand } from './command-request.ts';
import { variedKeysOf } from './key-values.ts';
import { expectOnly, jobsOf } from './raw-options.ts';
import type { RawOptions } from './raw-options.ts';
import { sharedOptionsOf } from './run-or-campaign.ts';
import { seedRangeValue } from './values.ts';

/** The seeds that `--vary` runs for each value, unless others are given. */
export const DEFAULT_COMPARED_SEEDS = '1..10';

/** The options that apply to a comparison. It shrinks nothing, so `--no-shrink` is one of them. */
const ACCEPTED: readonly (keyof RawOptions)[] = [
  ...([
    'vary',
    'set',
    'objective',
    'seeds',
    'jobs',
    'scenario',
    'system',
    'nodes',
    'duration',
    'config',
  ] as const),
  ...(['properties', 'mutant', 'upgradeFrom', 'shrink', 'report', 'out', 'json', 'quiet'] as const),
  'requireComplete',
];

/**
 * Converts the options to the request for a comparison of settings.
 *
 * @throws {CommandError} of kind `usage` if the options are invalid or conflict
 */
export function comparisonOf(raw: RawOptions): ComparisonCommand {
  expectOnly(raw, ACCEPTED, '--vary', 'use it with --set, for one value');
  return {
    command: 'comparison',
    varied: variedKeysOf(raw.vary ?? []),
    ...seedRangeValue(raw.seeds ?? DEFAULT_COMPARED_SEEDS),
    jobs: jobsOf(raw),
    page: raw.report === true,
    ...sharedOptionsOf(raw),
  };
}
