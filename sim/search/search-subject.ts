import type { Invariant } from '../checks/invariants/always.ts';
import type { ProcessTypes } from '../primitives/process/process.ts';
import type { FaultModel } from '../world/spec/fault-limits.ts';
import type { NodeSpec } from '../world/spec/system.ts';

/** The maximum number of occurrences of an event on one path of a search. */
export type Bound = number | 'any';

/**
 * Bounds of model checking, each per path.
 *
 * ```ts
 * const bounds: SearchBounds = { requests: 1, crashes: 1, timers: { election: 2, heartbeat: 1 } };
 * ```
 */
export interface SearchBounds {
  /** Max requests, chosen from those of the system. Default: 2. */
  readonly requests?: Bound;
  /** Max crashes. Default: 1, or 0 if the system's faults include no crash. */
  readonly crashes?: Bound;
  /** Max timer expiries: in total, or by timer name, in which case other timers never fire. Default: 2. */
  readonly timers?: Bound | Readonly<Record<string, Bound>>;
  /** Max duplicate deliveries. Default: `'any'`. */
  readonly duplicates?: Bound;
}

/** A key of {@link SearchBounds}, the bound of one timer, or {@link SearchDefaults.within}. */
export type BoundName = keyof SearchBounds | `timers.${string}` | 'within';

/** A system's default bounds for model checking. */
export interface SearchDefaults extends SearchBounds {
  /**
   * State constraint: a step that would leave its node in a state for which this is false is not taken. Default: none.
   */
  within?(this: void, state: never, node: string): boolean;
}

/** The description of a system that the model checker searches. */
export interface SearchSubject {
  readonly nodes: readonly SearchedNode[];
  /** The invariants, each with its property id. */
  readonly invariants: readonly (Invariant & { readonly id: string })[];
  readonly faultModel: FaultModel;
  readonly defaults: SearchDefaults;
  /** Whether the system states that its links keep the order of messages. Default: false. */
  readonly statesFifo?: boolean;
  /**
   * The system's formatter `words.label`, which gives a node's state a short status such as `leader`.
   * Coverage reports list these labels.
   */
  readonly label?: (state: unknown) => string | undefined;
}

/** A node for the model checker, with the requests that it can receive and whether it can crash. */
export interface SearchedNode extends NodeSpec<ProcessTypes> {
  readonly requests: readonly unknown[];
  readonly mayCrash: boolean;
}

const DEFAULT_BOUNDS = { requests: 2, crashes: 1, timers: 2, duplicates: 'any' } as const;

/**
 * Returns the bounds of a search. The given bounds take precedence over the system's, and those over the
 * defaults.
 */
export function boundsOf(
  { nodes, defaults, faultModel }: SearchSubject,
  given: SearchBounds,
): Required<SearchBounds> {
  const stated = <K extends keyof SearchBounds>(key: K): NonNullable<SearchBounds[K]> =>
    given[key] ?? defaults[key] ?? DEFAULT_BOUNDS[key];
  const crashes = Math.min(timesOf(stated('crashes')), faultModel.crashes ?? Infinity);
  return {
    requests: nodes.some(({ requests }) => requests.length > 0) ? stated('requests') : 0,
    crashes: !nodes.some(({ mayCrash }) => mayCrash) ? 0 : crashes === Infinity ? 'any' : crashes,
    timers: nodes.some(({ process }) => process.timers.length > 0) ? stated('timers') : 0,
    duplicates: stated('duplicates'),
  };
}

/** Converts a bound to a number, with Infinity for `'any'`. */
export function timesOf(bound: Bound): number {
  return bound === 'any' ? Infinity : bound;
}

/**
 * Validates search bounds, which may come from untyped JavaScript. Returns an error message, or null if they
 * are valid. `timers` lists the system's timer names.
 */
export function validateBounds(bounds: SearchBounds, timers: readonly string[]): string | null {
  for (const key of Object.keys(bounds).sort()) {
    const value: unknown = bounds[key as keyof SearchBounds];
    if (!Object.hasOwn(DEFAULT_BOUNDS, key))
      return `there is no bound '${key}'; available: ${Object.keys(DEFAULT_BOUNDS).join(', ')}`;
    const byName = key === 'timers' && typeof value === 'object' && value !== null;
    const names = byName ? Object.keys(value).sort() : [];
    const unknown = names.find((name) => !timers.includes(name));
    if (unknown !== undefined)
      return `there is no timer '${unknown}'; ${timers.length === 0 ? 'the nodes have none' : `available: ${timers.join(', ')}`}`;
    const values = byName ? names.map((name): unknown => Reflect.get(value, name)) : [value];
    if (!values.every((each) => each === undefined || each === 'any' || isCount(each)))
      return `${key} must be a whole number from 0, or 'any'`;
  }
  return null;
}

/** Whether a value is a non-negative safe integer. */
export function isCount(value: unknown): value is number {
  return typeof value === 'number' && Number.isSafeInteger(value) && value >= 0;
}
