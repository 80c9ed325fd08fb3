import type { ChangeCommand } from './command-request.ts';
import { expectOnly } from './raw-options.ts';
import type { RawOptions } from './raw-options.ts';
import { sharedOptionsOf } from './run-or-campaign.ts';
import { seedRangeValue } from './values.ts';

/** The seeds that `--changed` runs beside the stored scenarios, unless others are given. */
export const DEFAULT_CHANGE_SEEDS = '1..20';

const ACCEPTED: readonly (keyof RawOptions)[] = [
  ...(['changed', 'seeds', 'scenario', 'system', 'set', 'properties'] as const),
  ...(['shrink', 'shrinkFor', 'keep', 'out', 'json', 'quiet', 'requireComplete'] as const),
];

/**
 * Converts the options to the request to test a change.
 *
 * @throws {CommandError} of kind `usage` if the options are invalid or conflict
 */
export function changeOf(raw: RawOptions): ChangeCommand {
  expectOnly(raw, ACCEPTED, '--changed', 'use it with the command that a failure prints');
  return {
    command: 'changed',
    ref: typeof raw.changed === 'string' ? raw.changed : null,
    ...seedRangeValue(raw.seeds ?? DEFAULT_CHANGE_SEEDS),
    ...sharedOptionsOf(raw),
    coverage: true,
  };
}
