import * as fc from 'fast-check';
import { buildFault, fieldsOf, isValueField } from '../../sim/index.ts';
import type { Fault, FaultKey, FieldType, FieldValues, Micros, FaultTrigger } from '../../sim/index.ts';
import type { FaultSettings } from './fault-plan-options.ts';
import { faultDurations, timeIn } from './fault-times.ts';
import { nodeOrLink, partitionSides, someLink, targetNode } from './fault-targets.ts';

/** For each type of field, an arbitrary of its values. Undefined omits the field. */
type FieldArbitraries = { readonly [T in FieldType]: fc.Arbitrary<FieldValues[T] | undefined> };

/**
 * Arbitrary of a fault of one kind. It shrinks to a simpler fault: with fewer nodes, shorter, and immediate
 * rather than armed.
 */
export function faultOf(settings: FaultSettings, key: FaultKey): fc.Arbitrary<Fault> {
  const arbitraries = fieldArbitraries(settings);
  const fields = fieldsOf(key).flatMap(([name, field]) =>
    isValueField(field) ? [[name, arbitraries[field.type]] as const] : [],
  );
  return fc
    .record<Record<string, unknown>>(Object.fromEntries(fields))
    .map((values) => buildFault(key, values));
}

function fieldArbitraries(settings: FaultSettings): FieldArbitraries {
  const { timeout, driftPpm } = settings;
  const node = targetNode(settings);
  return {
    node,
    link: someLink(settings),
    target: nodeOrLink(settings),
    targetOrAll: fc.oneof(fc.constant('all'), node),
    groups: partitionSides(settings),
    duration: faultDurations(settings),
    period: timeIn(settings, Math.max(1, timeout / 50), timeout),
    latency: latencyRanges(settings),
    share: share(),
    // Generate the bound itself as often as values within it, because leases fail at the bound.
    ppm: fc.oneof(fc.integer({ min: -driftPpm, max: driftPpm }), fc.constantFrom(driftPpm, -driftPpm)),
    // A flag is on once in four times.
    flag: fc.nat(3).map((n) => n === 3 || undefined),
    trigger: triggers(settings),
  };
}

/** Arbitrary of a fraction from 5 % to 100 %. */
function share(): fc.Arbitrary<number> {
  return fc.integer({ min: 1, max: 20 }).map((n) => n / 20);
}

/** Arbitrary of a latency range, either below the timeout or long enough for a message to outlast it. */
function latencyRanges(settings: FaultSettings): fc.Arbitrary<readonly [Micros, Micros]> {
  return fc
    .tuple(faultDurations(settings), fc.boolean())
    .map(([longest, varies]) => [varies ? 0 : Math.floor(longest / 2), longest]);
}

/**
 * Arbitrary of a fault's trigger: none half of the time, so that it is immediate, and otherwise a save or a
 * send.
 */
function triggers({ messageKinds }: FaultSettings): fc.Arbitrary<FaultTrigger | undefined> {
  const n = fc.integer({ min: 1, max: 12 });
  const message = messageKinds.length === 0 ? [] : [fc.constantFrom(...messageKinds)];
  return fc.oneof(
    { withCrossShrink: true },
    { weight: 3 + message.length, arbitrary: fc.constant(undefined) },
    { weight: 1, arbitrary: fc.record({ on: fc.constant('save' as const), n }) },
    { weight: 1, arbitrary: fc.record({ on: fc.constant('saved' as const), n }) },
    { weight: 1, arbitrary: fc.record({ on: fc.constant('send' as const), n }) },
    ...message.map((kind) => ({
      weight: 1,
      arbitrary: fc.record({ on: fc.constant('send' as const), n, message: kind }),
    })),
  );
}
