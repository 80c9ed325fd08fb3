import { isShrunk } from '../../index.ts';
import type { CommonScenario } from '../../index.ts';
import { parseSeed } from '../seed.ts';
import type { Seed } from '../seed.ts';

/** The failure that a scenario was shrunk from. */
export interface StoredFailure extends Omit<NonNullable<CommonScenario['shrunkWith']>, 'simulator'> {
  /** The digest of the simulator that shrank the scenario, or null if the file does not record it. */
  readonly simulator: string | null;
  /** The seeds of which one has failed. Present only for a file of the first release, which did not store its seed. */
  readonly possibleSeeds?: readonly Seed[];
}

/** The first release tried the original seed and the seeds from 1 to this number while shrinking. */
const LAST_SHORT_SEED = 60;

/** The summary that shrinking or a search wrote: the violated property, and the seed of the original run. */
const WRITTEN_SUMMARY = /^([a-z0-9][a-z0-9-]*)(?: as in .+?, seed (.+?)|, found by a search): /;

/** The keys that shrinking always wrote: for a user's system, and for the cluster. */
const WRITTEN_KEYS = [
  ['system', 'network', 'disk', 'duration', 'recovery'],
  ['workload', 'faults', 'requests', 'duration', 'recovery'],
];

/** Returns the failure that a scenario was shrunk from, or null if the shrinker did not write the scenario. */
export function storedFailure(scenario: CommonScenario): StoredFailure | null {
  return scenario.shrunkWith ?? failureOfOlderRelease(scenario);
}

/** Returns the seeds that a scenario must be run with, or an empty list if any seed will do. */
export function seedsOfScenario(scenario: CommonScenario): readonly Seed[] {
  return scenario.seed === undefined ? (storedFailure(scenario)?.possibleSeeds ?? []) : [scenario.seed];
}

/**
 * Recognises a file of a release that did not write `shrunkWith`. No other code may derive a run from a name or a
 * summary. Such a file has three marks: its name, its summary and its only property. Its owner may have edited one.
 */
function failureOfOlderRelease(scenario: CommonScenario): StoredFailure | null {
  const { name, summary, properties = 'all', seed } = scenario;
  const [, named, original] = WRITTEN_SUMMARY.exec(summary) ?? [];
  const only = properties !== 'all' && properties.length === 1 ? properties[0] : undefined;
  const isWritten =
    named === undefined
      ? isShrunk(name) && WRITTEN_KEYS.some((keys) => keys.every((key) => key in scenario))
      : isShrunk(name) || named === only;
  const property = only ?? named;
  const isGenerated = 'generate' in scenario || 'chaos' in scenario;
  if (!isWritten || isGenerated || property === undefined) return null;
  if (seed !== undefined) return { simulator: null, property };
  const short = Array.from({ length: LAST_SHORT_SEED }, (_, index) => index + 1);
  const possibleSeeds = [...new Set([...(original === undefined ? [] : [parseSeed(original)]), ...short])];
  return { simulator: null, property, possibleSeeds };
}
