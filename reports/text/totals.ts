import { count, duration, formatCount } from '../../sim/format/text/number-format.ts';
import type { Activity, ExpectedService } from '../../sim/index.ts';
import type { FeatureRuns } from '../campaign/run-totals.ts';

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

/** Counts what has happened: `3 joins (1 failed), 2 snapshots installed`. Returns null if nothing has. */
export function formatActivity(activity: readonly Activity[]): string | null {
  const phrases = activity
    .filter(({ times }) => times > 0)
    .map(({ name, plural, times, failed = 0, maxMs }) => {
      const failures = failed === 0 ? '' : ` (${count(failed)} failed)`;
      const length = maxMs === undefined ? '' : ` in ${times === 1 ? '' : '≤ '}${duration(maxMs)}`;
      return `${formatCount(times, name, plural)}${length}${failures}`;
    });
  return phrases.length === 0 ? null : phrases.join(', ');
}

/** Returns the activity with all of an operator's requests as one entry. */
export function withRequestsCombined(activity: readonly Activity[]): readonly Activity[] {
  const times = activity.reduce((sum, each) => sum + (each.failed === undefined ? 0 : each.times), 0);
  return [{ name: 'operator request', times }, ...activity.filter(({ failed }) => failed === undefined)];
}

/** Says how many requests were served when they should have been, and how many during deliberate outages. */
export function formatExpectedService({ condition, expected, inOutages }: ExpectedService): string[] {
  const served = `${count(expected.served)} of ${formatCount(expected.asked, 'request')} served with ${condition}`;
  const others =
    expected.asked === 0 ? formatCount(inOutages.asked, 'request') : `${count(inOutages.asked)} more`;
  const outages = `${others} met outages caused on purpose, and ${count(inOutages.asked - inOutages.served)} of those failed`;
  return [...(expected.asked === 0 ? [] : [served]), ...(inOutages.asked === 0 ? [] : [outages])];
}

/** Like {@link formatExpectedService}, in one phrase. */
export function formatExpectedServiceBriefly(service: ExpectedService): string[] {
  const { condition, expected, inOutages } = service;
  if (expected.asked === 0 || inOutages.asked === 0) return formatExpectedService(service);
  const served = `${count(expected.served)} of ${count(expected.asked)} served with ${condition}`;
  return [`${served}, ${count(inOutages.served)} of ${count(inOutages.asked)} without`];
}
