import type { Micros } from '../../primitives/clock/micros.ts';

/** Named parts of a node's state, formatted for people: `{ role: 'leader', term: '7' }`. */
export type StateFields = Readonly<Record<string, string>>;

/** Formats a reading of a node's own clock as a time of the run, such as `0:07.508`. */
export type ClockFormat = (local: Micros) => string;

/**
 * The part of a system that a violated property reads. The report of the violation leaves the steps of other parts out.
 *
 * ```ts
 * const leases: Subsystem = {
 *   includes: (data: { kind: string }) => data.kind.startsWith('lease-'),
 *   timers: ['expiry'],
 *   state: (state: LockState, time) => ({ holder: state.holder ?? 'none', until: time(state.until) }),
 * };
 * ```
 */
export interface Subsystem {
  /** Whether a message, request, response or note belongs to the subsystem. */
  includes(data: unknown): boolean;
  /** Names of its timers. */
  readonly timers: readonly string[];
  /**
   * The state that the property reads, or undefined for a node that has none. The causal chain then consists mainly of
   * the steps that changed these fields, each with the values before and after. Default: the chain is only filtered.
   */
  state?(state: unknown, time: ClockFormat): StateFields | undefined;
  /**
   * Returns further fields of a node's state that reports show as context: settings, and fields that routine
   * steps change, such as the time of the last heartbeat. A change of these fields does not put a step into
   * the causal chain.
   */
  details?(state: unknown, time: ClockFormat): StateFields | undefined;
}
