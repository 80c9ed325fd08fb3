import type { Micros } from '../../primitives/clock/micros.ts';
import type { FaultPlan, MicrosRange } from '../../primitives/plan/fault-plan.ts';
import { shareOf } from '../../checks/service/objectives.ts';
import { entriesAsWritten } from '../../primitives/values/as-written.ts';
import type { NetworkProfile, WorldProfile } from '../../world/spec/system.ts';
import { durationOf } from '../../primitives/clock/duration.ts';

/**
 * The network of a system in the absence of faults. Each seed chooses the fields that are left out.
 *
 * ```ts
 * const acrossRegions: StatedNetwork = { latency: '50ms..200ms', loss: '1%' };
 * ```
 */
export interface StatedNetwork {
  /** One-way delay of each message: a duration such as `'5ms'`, or a range such as `'50ms..200ms'`. */
  readonly latency?: string;
  /** One-way delay between a member and a client or service. Default: as `latency`. */
  readonly clientLatency?: string;
  /** Share of the messages that are lost: a percentage such as `'1%'`, or a number from 0 to 1. */
  readonly loss?: string | number;
  /** Share of the messages that arrive twice. */
  readonly duplicate?: string | number;
  /** `any`: messages can be reordered. `fifo`: each link preserves their order. */
  readonly order?: NetworkProfile['order'];
}

/** How a field is read, and what an error message says that it must be. `read` returns null for an invalid value. */
interface FieldSyntax {
  readonly read: (value: unknown) => unknown;
  readonly expected: string;
}

const LATENCY: FieldSyntax = {
  read: latencyOf,
  expected: "a duration such as '5ms', or an ascending range such as '50ms..200ms'",
};
const SHARE: FieldSyntax = { read: shareOf, expected: "a percentage such as '1%', or a number from 0 to 1" };

const FIELDS = new Map<string, FieldSyntax>([
  ['latency', LATENCY],
  ['clientLatency', LATENCY],
  ['loss', SHARE],
  ['duplicate', SHARE],
  [
    'order',
    { read: (value) => (value === 'any' || value === 'fifo' ? value : null), expected: "'any' or 'fifo'" },
  ],
]);

/**
 * Parses a system's option `network`, which may come from untyped JavaScript.
 *
 * @throws {TypeError} that names the invalid field
 */
export function readNetwork(stated: unknown = {}): Partial<NetworkProfile> {
  if (typeof stated !== 'object' || stated === null || Array.isArray(stated))
    throw new TypeError("defineSystem: network must be an object, such as { latency: '50ms..200ms' }");
  const fields = entriesAsWritten<unknown>({ ...stated }).filter(([, value]) => value !== undefined);
  return Object.fromEntries(fields.map(([name, value]) => [name, readField(name, value)]));
}

/** Returns the profile with the stated fields of its network replaced. */
export function withNetwork(profile: WorldProfile, stated: Partial<NetworkProfile>): WorldProfile {
  return { ...profile, network: { ...profile.network, ...stated } };
}

/**
 * Returns the faults of a generated input for a run whose network has this order instead. If that makes the network keep
 * the order of messages, old ones do not arrive again.
 */
export function faultsForOrder(
  { profile, plan }: { readonly profile: WorldProfile; readonly plan: FaultPlan },
  order: NetworkProfile['order'] | undefined,
): FaultPlan['faults'] {
  const becomesFifo = order === 'fifo' && profile.network.order !== 'fifo';
  return plan.faults.filter(({ fault }) => !becomesFifo || fault.kind !== 'redeliver');
}

/** Returns a network without the field `lossEndsWithFaults`, for a caller that replaces its loss. */
export function withLastingLoss({ lossEndsWithFaults: _ends, ...network }: NetworkProfile): NetworkProfile {
  return network;
}

function readField(name: string, value: unknown): unknown {
  const syntax = FIELDS.get(name);
  if (syntax === undefined)
    throw new TypeError(
      `defineSystem: network has no field '${name}'; available: ${[...FIELDS.keys()].join(', ')}`,
    );
  const read = syntax.read(value);
  if (read === null) throw new TypeError(`defineSystem: network.${name} must be ${syntax.expected}`);
  return read;
}

function latencyOf(value: unknown): MicrosRange | null {
  if (typeof value !== 'string') return null;
  const [min = null, max = min, ...others] = value
    .split('..')
    .map((end): Micros | null => durationOf(end, 0));
  return min === null || max === null || min > max || others.length > 0 ? null : [min, max];
}
