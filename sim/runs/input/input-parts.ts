import type { Micros } from '../../primitives/clock/micros.ts';
import type { TimedFault, TimedRequest } from '../../primitives/plan/fault-plan.ts';
import type { ClockProfile, DiskProfile, NetworkProfile } from '../../world/spec/system.ts';
import type { SettingValues } from './settings.ts';
import type { SystemInput } from './system-input.ts';

/**
 * The parts of a run's input that a custom generator or shrinker can replace, named as in scenario files. `Body` is the
 * type of request bodies.
 *
 * ```ts
 * const calm = (input: InputParts): Partial<InputParts> => ({ network: { ...input.network, loss: 0 }, faults: [] });
 * ```
 */
export interface InputParts<Body = unknown> {
  readonly network: NetworkProfile;
  readonly disk: DiskProfile;
  readonly clocks: ClockProfile;
  readonly faults: readonly TimedFault[];
  readonly requests: readonly (TimedRequest & { readonly body: Body })[];
  /** Duration of fault injection, in microseconds. Set by the system or `--duration`; it cannot be replaced. */
  readonly chaos: Micros;
  /** Values of the system's settings, if it has any. */
  readonly settings?: SettingValues;
}

/** The keys of {@link InputParts} that can be replaced, apart from the settings. */
export const PARTS = ['network', 'disk', 'clocks', 'faults', 'requests'] as const;

/** Returns the replaceable parts of a run's input. */
export function partsOf({ profile, plan, span, settings }: SystemInput): InputParts {
  const { faults, requests } = plan;
  const { network, disk, clocks } = profile;
  return {
    network,
    disk,
    clocks,
    faults,
    requests,
    chaos: span.chaos,
    ...(settings !== undefined && { settings }),
  };
}

/** Returns the input with the given parts replaced. */
export function withParts(input: SystemInput, parts: Partial<InputParts>): SystemInput {
  const { network, disk, clocks, faults, requests, settings } = { ...partsOf(input), ...parts };
  const changed = {
    ...input,
    profile: { ...input.profile, network, disk, clocks },
    plan: { faults, requests },
  };
  return settings === undefined ? changed : { ...changed, settings };
}

/**
 * Returns the input with its plan sorted by time, and without faults after the chaos phase or requests after
 * the end of the run.
 */
export function normalizePlan(input: SystemInput): SystemInput {
  const { plan, span } = input;
  const faults = sortedUntil(span.chaos, plan.faults);
  return { ...input, plan: { faults, requests: sortedUntil(span.chaos + span.recovery, plan.requests) } };
}

function sortedUntil<A extends { readonly at: Micros }>(end: Micros, items: readonly A[]): readonly A[] {
  return items.filter(({ at }) => at < end).toSorted((a, b) => a.at - b.at);
}
