import { count, duration, formatCount } from '../../sim/format/text/number-format.ts';
import { isShare } from '../../sim/index.ts';
import type { Activity, Measure } from '../../sim/index.ts';
import type { FeatureRuns } from '../campaign/run-totals.ts';
import { seedText } from '../seed.ts';
import type { Seed } from '../seed.ts';

/** Names the features that a run has drawn. Returns null if its scenario has none. */
export function formatDrawnFeatures(features: readonly FeatureRuns[]): string | null {
  const drawn = features.filter(({ runs }) => runs > 0).map(({ name }) => name);
  return features.length === 0 ? null : drawn.length === 0 ? 'none' : drawn.join(', ');
}

/** Names the features that no run of a campaign has exercised. Returns null if its scenario has none. */
export function formatMissedFeatures(features: readonly FeatureRuns[]): string | null {
  const missed = features.filter(({ runs }) => runs === 0).map(({ name }) => name);
  const all = count(features.length);
  if (missed.length === 0) return features.length === 0 ? null : `all ${all} exercised`;
  return `${count(features.length - missed.length)} of ${all} exercised; in no run: ${missed.join(', ')}`;
}

/**
 * Counts what has happened, unless a measure times it: `3 join requests (2 granted), 2 snapshots installed`.
 * Returns null if nothing has.
 */
export function formatActivity(activity: readonly Activity[]): string | null {
  const phrases = activity
    .filter(({ times, measure }) => times > 0 && measure === undefined)
    .map(({ name, plural, times, failed, maxMs, remark }) => {
      // A correct system rejects many of these requests, so the others are not called failures.
      const granted = failed === undefined || failed === 0 ? '' : ` (${count(times - failed)} granted)`;
      const length = maxMs === undefined ? '' : ` in ${times === 1 ? '' : '≤ '}${duration(maxMs)}`;
      const counted =
        failed === undefined ? formatCount(times, name, plural) : formatCount(times, `${name} request`);
      return `${counted}${remark === undefined ? '' : ` ${remark}`}${length}${granted}`;
    });
  return phrases.length === 0 ? null : phrases.join(', ');
}

/** Describes what a measure times: `9 failovers: median 6 s, max 12 s (seed 2)`. `seedsOfMax` is by measure. */
export function formatDurations(
  activity: readonly Activity[],
  measures: Readonly<Record<string, Measure>>,
  seedsOfMax: Readonly<Record<string, Seed>> = {},
): string[] {
  return activity.flatMap(({ name, plural, measure = '', remark }) => {
    const summary = measures[measure];
    if (summary === undefined || isShare(summary)) return [];
    const { n, p50, max } = summary;
    const seed = seedsOfMax[measure];
    const times = n === 1 ? duration(max) : `median ${duration(p50)}, max ${duration(max)}`;
    const source = seed === undefined ? '' : ` (seed ${seedText(seed)})`;
    return [`${formatCount(n, name, plural)}: ${times}${source}${remark === undefined ? '' : `, ${remark}`}`];
  });
}

/** Returns the activity with all of an operator's requests as one entry. */
export function withRequestsCombined(activity: readonly Activity[]): readonly Activity[] {
  const times = activity.reduce((sum, each) => sum + (each.failed === undefined ? 0 : each.times), 0);
  return [{ name: 'operator request', times }, ...activity.filter(({ failed }) => failed === undefined)];
}
