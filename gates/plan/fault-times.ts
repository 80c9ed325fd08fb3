import * as fc from 'fast-check';
import { MILLISECOND, SECOND } from '../../sim/index.ts';
import type { Micros } from '../../sim/index.ts';
import type { FaultSettings } from './fault-plan-options.ts';

/** Times are whole multiples of this, so that they are short to write; of one microsecond where all happens in a second. */
function grain({ span, timeout }: FaultSettings): Micros {
  return Math.min(span, timeout * 20) >= SECOND ? MILLISECOND : 1;
}

/** A time from `low` to `high`, both included where they lie on the grid. */
export function timeIn(settings: FaultSettings, low: Micros, high: Micros): fc.Arbitrary<Micros> {
  const unit = grain(settings);
  const min = Math.ceil(low / unit);
  return fc.integer({ min, max: Math.max(min, Math.floor(high / unit)) }).map((units) => units * unit);
}

/** How long a fault lasts: below and above the timeout alike. */
export function lasting(settings: FaultSettings): fc.Arbitrary<Micros> {
  const { timeout } = settings;
  return fc.oneof(
    { withCrossShrink: true },
    timeIn(settings, Math.max(1, timeout / 50), timeout),
    timeIn(settings, timeout, 6 * timeout),
  );
}

/** When a fault strikes: anywhere, or about one of the times given, or of some that were drawn for all faults of a plan. */
export function striking(settings: FaultSettings, anchors: readonly Micros[]): fc.Arbitrary<Micros> {
  const { span, timeout } = settings;
  const anywhere = timeIn(settings, 0, span - 1);
  const about = [...settings.near, ...anchors].filter((anchor) => anchor < span);
  if (about.length === 0) return anywhere;
  const close = fc
    .tuple(fc.constantFrom(...about), timeIn(settings, 0, timeout))
    .map(([anchor, after]) => Math.min(span - 1, anchor + after));
  return fc.oneof(anywhere, close);
}

/** Times that several faults of a plan strike about, one upon the other. */
export function anchorsIn(settings: FaultSettings): fc.Arbitrary<readonly Micros[]> {
  return fc.array(timeIn(settings, 0, settings.span - 1), { maxLength: 3, size: 'max' });
}
