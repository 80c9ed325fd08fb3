import { DEFAULT_OUT } from '../../runner/backend/run-request.ts';
import type { NearbyOption } from '../../runner/backend/run-request.ts';
import { CommandError } from '../../runner/host/command-error.ts';
import { durationValue } from '../../runner/host/option-values.ts';
import type { ShowOptions } from './command-request.ts';
import { integerValue, pathValue } from './values.ts';

/** The default time limit for explaining a run. */
const DEFAULT_EXPLAIN_MS = 30_000;

const MAX_JOBS = 1024;
const MAX_NEARBY_RUNS = 1_000_000;

/** The options as Commander parses them: strings, or true for a flag or an omitted value. */
export interface RawOptions {
  readonly seed?: string | true;
  readonly seeds?: string;
  readonly shard?: string;
  readonly queue?: string;
  readonly for?: string;
  readonly jobs?: string;
  readonly resume?: true;
  readonly untilReached?: true;
  readonly untilFailure?: true;
  readonly untilSure?: string;
  readonly scenario?: string;
  readonly system?: string;
  readonly nodes?: string;
  readonly duration?: string;
  readonly properties?: string;
  readonly config?: readonly string[];
  readonly set?: readonly string[];
  readonly objective?: readonly string[];
  readonly vary?: readonly string[];
  readonly mutant?: string;
  readonly upgradeFrom?: string;
  readonly coverage?: true;
  readonly changed?: string | true;
  readonly trace?: true;
  readonly report?: true;
  readonly out?: string;
  readonly shrink?: boolean;
  readonly shrinkFor?: string;
  readonly keep?: true;
  readonly nearby?: string;
  readonly junit?: string;
  readonly requireComplete?: true;
  readonly json?: true;
  readonly quiet?: true;
  readonly verbose?: true;
}

/** Parses `--jobs`. Returns null for one job per processor. */
export function jobsOf({ jobs }: RawOptions): number | null {
  return jobs === undefined ? null : integerValue('--jobs', jobs, 1, MAX_JOBS);
}

/** Parses `--nearby`. */
export function nearbyOf({ nearby }: RawOptions): NearbyOption {
  return nearby === undefined ? {} : { nearbyRuns: integerValue('--nearby', nearby, 0, MAX_NEARBY_RUNS) };
}

/** Parses the options that select the output format. */
export function showOptionsOf({ json, quiet, verbose, requireComplete }: RawOptions): ShowOptions {
  if (quiet === true && verbose === true)
    throw new CommandError('usage', '--verbose cannot be used with --quiet: use only one');
  return {
    json: json === true,
    quiet: quiet === true,
    ...(verbose === true ? { verbose } : {}),
    ...(requireComplete && { requiresComplete: true }),
  };
}

/** Returns the time limit for shrinking in milliseconds, null for the default budget, or 0 if shrinking is disabled. */
export function shrinkTimeOf({ shrink, shrinkFor }: RawOptions): number | null {
  if (shrink !== false)
    return shrinkFor === undefined ? null : durationValue('--shrink-for', shrinkFor) / 1000;
  if (shrinkFor === undefined) return 0;
  throw new CommandError('usage', '--shrink-for cannot be used with --no-shrink: use only one');
}

/** Parses the time limit for explaining clients' waits, in milliseconds. */
export function explainTimeOf({ for: given }: RawOptions): number {
  return given === undefined ? DEFAULT_EXPLAIN_MS : durationValue('--for', given) / 1000;
}

/** The folder where traces and reports go. */
export function outOf({ out }: RawOptions): string {
  return out === undefined ? DEFAULT_OUT : pathValue('--out', out);
}

/** Returns the path of the JUnit XML file, or null if none was requested. */
export function junitOf({ junit }: RawOptions): string | null {
  return junit === undefined ? null : pathValue('--junit', junit);
}

/**
 * Checks that only these options are given beside `option`.
 *
 * @throws {CommandError} of kind `usage` for any other
 */
export function expectOnly(
  raw: RawOptions,
  accepted: readonly (keyof RawOptions)[],
  option: string,
  hint: string,
): void {
  const other = Object.keys(raw).find((name) => !accepted.some((each) => each === name));
  if (other === undefined) return;
  const given = `--${other.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`;
  throw new CommandError(
    'usage',
    `${given} cannot be used with ${option}: ${other === 'seed' ? 'use --seeds' : hint}`,
  );
}
