import * as fc from 'fast-check';
import { MILLISECOND, SECOND } from '../../sim/index.ts';
import type { Micros } from '../../sim/index.ts';
import type { FaultSettings } from './fault-plan-options.ts';

/**
 * Returns the unit of generated times: a millisecond, which keeps them short to write, or a microsecond for
 * very short runs.
 */
function timeUnit({ span, timeout }: FaultSettings): Micros {
  return Math.min(span, timeout * 20) >= SECOND ? MILLISECOND : 1;
}

/** Arbitrary of a time from `low` to `high` inclusive, in whole units. */
export function timeIn(settings: FaultSettings, low: Micros, high: Micros): fc.Arbitrary<Micros> {
  const unit = timeUnit(settings);
  const min = Math.ceil(low / unit);
  return fc.integer({ min, max: Math.max(min, Math.floor(high / unit)) }).map((units) => units * unit);
}

/** Arbitrary of a fault's duration, which is below the timeout as often as above it. */
export function faultDurations(settings: FaultSettings): fc.Arbitrary<Micros> {
  const { timeout } = settings;
  return fc.oneof(
    { withCrossShrink: true },
    timeIn(settings, Math.max(1, timeout / 50), timeout),
    timeIn(settings, timeout, 6 * timeout),
  );
}

/**
 * Arbitrary of a fault's start time: either anywhere in the span, or shortly after one of the given times or
 * anchors.
 */
export function injectionTimes(settings: FaultSettings, anchors: readonly Micros[]): fc.Arbitrary<Micros> {
  const { span, timeout } = settings;
  const anywhere = timeIn(settings, 0, span - 1);
  const about = [...settings.near, ...anchors].filter((anchor) => anchor < span);
  if (about.length === 0) return anywhere;
  const close = fc
    .tuple(fc.constantFrom(...about), timeIn(settings, 0, timeout))
    .map(([anchor, after]) => Math.min(span - 1, anchor + after));
  return fc.oneof(anywhere, close);
}

/** Arbitrary of the anchor times around which the faults of a plan cluster. */
export function anchorsIn(settings: FaultSettings): fc.Arbitrary<readonly Micros[]> {
  return fc.array(timeIn(settings, 0, settings.span - 1), { maxLength: 3, size: 'max' });
}
