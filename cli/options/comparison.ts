import { CommandError } from '../../runner/host/command-error.ts';
import type { ComparisonCommand } from './command-request.ts';
import { variedKeysOf } from './key-values.ts';
import { jobsOf } from './raw-options.ts';
import type { RawOptions } from './raw-options.ts';
import { sharedOptionsOf } from './run-or-campaign.ts';
import { seedRangeValue } from './values.ts';

/** The seeds that `--vary` runs for each value, unless others are given. */
export const DEFAULT_COMPARED_SEEDS = '1..10';

/** The options that apply to a comparison. It shrinks nothing, so `--no-shrink` is one of them. */
const ACCEPTED: ReadonlySet<string> = new Set<keyof RawOptions>([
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
]);

/**
 * Converts the options to the request for a comparison of settings.
 *
 * @throws {CommandError} of kind `usage` if the options are invalid or conflict
 */
export function comparisonOf(raw: RawOptions): ComparisonCommand {
  const other = Object.keys(raw).find((name) => !ACCEPTED.has(name));
  if (other !== undefined) {
    const option = `--${other.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`;
    const hint = other === 'seed' ? 'use --seeds' : 'use it with --set, for one value';
    throw new CommandError('usage', `${option} cannot be used with --vary: ${hint}`);
  }
  return {
    command: 'comparison',
    varied: variedKeysOf(raw.vary ?? []),
    ...seedRangeValue(raw.seeds ?? DEFAULT_COMPARED_SEEDS),
    jobs: jobsOf(raw),
    page: raw.report === true,
    ...sharedOptionsOf(raw),
  };
}
