import { duration, moment } from '../../sim/format/text/number-format.ts';
import type { Exemption, PropertyResult } from '../../sim/index.ts';

/** Returns the exemptions of all properties of a run, in the order in which they began. */
export function exemptionsOf(
  properties: readonly Pick<PropertyResult, 'exemptions'>[],
): readonly Exemption[] {
  return properties.flatMap(({ exemptions = [] }) => exemptions).sort((a, b) => a.atMs - b.atMs);
}

/** Formats a time of an exemption as the other times of a run. */
export function timeOfExemption(ms: number): string {
  return moment(Math.round(ms * 1000));
}

/** Describes an exemption, apart from its start: what was seen and for how long, its cause, and its obligation. */
export function formatExemptionEvent({ seen, durationMs, cause, obligation, deadlineMs }: Exemption): string {
  const deadline = deadlineMs === undefined ? '' : ` by ${timeOfExemption(deadlineMs)}`;
  return `${seen} for ${duration(durationMs)}, exempt ${cause}; required: ${obligation}${deadline}`;
}
