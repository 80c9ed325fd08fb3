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

/** Counts what has happened: `3 joins (2 accepted), 2 snapshots installed`. Returns null if nothing has. */
export function formatActivity(activity: readonly Activity[]): string | null {
  const phrases = activity
    .filter(({ times }) => times > 0)
    .map(({ name, plural, times, failed = 0, maxMs }) => {
      // A correct system rejects many of these requests, so the others are not called failures.
      const accepted = failed === 0 ? '' : ` (${count(times - failed)} accepted)`;
      const length = maxMs === undefined ? '' : ` in ${times === 1 ? '' : '≤ '}${duration(maxMs)}`;
      return `${formatCount(times, name, plural)}${length}${accepted}`;
    });
  return phrases.length === 0 ? null : phrases.join(', ');
}

/** Returns the activity with all of an operator's requests as one entry. */
export function withRequestsCombined(activity: readonly Activity[]): readonly Activity[] {
  const times = activity.reduce((sum, each) => sum + (each.failed === undefined ? 0 : each.times), 0);
  return [{ name: 'operator request', times }, ...activity.filter(({ failed }) => failed === undefined)];
}

/** Says how many requests were served when they should have been, and how many during injected outages. */
export function formatExpectedService({ condition, expected, inOutages }: ExpectedService): string[] {
  const format = ({ served, asked }: ExpectedService['expected'], when: string): string[] =>
    asked === 0 ? [] : [`${count(served)} of ${formatCount(asked, 'request')} served ${when}`];
  return [...format(expected, `with ${condition}`), ...format(inOutages, 'despite an injected outage')];
}

/** Like {@link formatExpectedService}, in one phrase if only injected outages have left requests unserved. */
export function formatExpectedServiceBriefly(service: ExpectedService): string[] {
  const { expected, inOutages } = service;
  if (expected.served < expected.asked || inOutages.asked === 0) return formatExpectedService(service);
  const total = formatCount(expected.asked + inOutages.asked, 'request');
  const unserved = inOutages.asked - inOutages.served;
  return unserved === 0
    ? [`all ${total} served, although ${count(inOutages.asked)} met an injected outage`]
    : [`${count(expected.served + inOutages.served)} of ${total} served; the rest met an injected outage`];
}
