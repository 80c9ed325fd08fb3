import { isShrunk } from '../../index.ts';
import type { CommonScenario } from '../../index.ts';
import { parseSeed } from '../seed.ts';
import { SHRUNK_VERSION } from './shrunk-with.ts';

type ShrunkWith = NonNullable<CommonScenario['shrunkWith']>;

/** The first release tried the original seed and the seeds from 1 to this number while shrinking. */
const LAST_SHORT_SEED = 60;

/** The summary that shrinking or a search wrote: the violated property, and the seed of the original run. */
const WRITTEN_SUMMARY = /^([a-z0-9][a-z0-9-]*)(?: as in .+?, seed (.+?)|, found by a search): /;

/** The keys that shrinking always wrote: for a user's system, and for the cluster. */
const WRITTEN_KEYS = [
  ['system', 'network', 'disk', 'duration', 'recovery'],
  ['workload', 'faults', 'requests', 'duration', 'recovery'],
];

/**
 * Converts a shrunk scenario of version 1, which releases up to 0.4.0 wrote, to the current version. Other scenarios stay
 * as they are. `stateOmitted` states the keys whose absence meant something else in that version.
 */
export function migrateShrunk<S extends CommonScenario>(scenario: S, stateOmitted: (shrunk: S) => S): S {
  const record = scenario.shrunkWith ?? impliedRecord(scenario);
  if (record === null || record.version === SHRUNK_VERSION) return scenario;
  return stateOmitted({ ...scenario, shrunkWith: { ...record, version: SHRUNK_VERSION } });
}

/**
 * Recognises a file of a release that did not write `shrunkWith`. No other code may derive a run from a name or a
 * summary. Such a file has three marks: its name, its summary and its only property. Its owner may have edited one.
 */
function impliedRecord(scenario: CommonScenario): ShrunkWith | null {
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
  if (seed !== undefined) return { property };
  const short = Array.from({ length: LAST_SHORT_SEED }, (_, index) => index + 1);
  const seeds = [...new Set([...(original === undefined ? [] : [parseSeed(original)]), ...short])];
  return { property, seeds };
}
