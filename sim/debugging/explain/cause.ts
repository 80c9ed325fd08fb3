import type { Micros } from '../../primitives/clock/micros.ts';
import type { Disturbance } from './baseline.ts';
import type { Part, Roles } from './experiments.ts';
import type { Variation } from './variation.ts';

/**
 * The maximum number of faults and operator requests in an explanation. A longer list would not help a
 * reader.
 */
export const MOST_PARTS = 4;

/**
 * The cause of a disturbance (a period in which clients waited unusually long), as far as experiments have
 * established it. `parts` lists the responsible faults and operator requests.
 */
export interface Cause extends Disturbance {
  /**
   * The kind of cause:
   *
   * - `parts`: the wait is reproduced with `parts`, and disappears without them.
   * - `chance`: the same faults do not cause the wait when other delays are drawn.
   * - `no-fault`: the same seed has the wait without any fault, or most runs without faults have an equally
   *   long one.
   * - `unknown`: the wait needs more parts than are reported, or has some other cause.
   */
  readonly because: 'parts' | 'chance' | 'no-fault' | 'unknown';
  readonly parts: readonly Part[];
  /**
   * For each fault in `parts`, the role of each node that it targets, such as `{ ctrl1: '@leader' }`. An
   * entry is empty unless the experiments had to target roles, which other nodes hold in runs with other
   * delays.
   */
  readonly roles: readonly Roles[];
  /**
   * If set, the faults in `parts` reproduce the wait only from the state that earlier faults had left the run
   * in at this time. Null if they reproduce it without other faults.
   */
  readonly since: Micros | null;
  /**
   * How reliably the cause reproduces the clients' wait: in `times` out of `of` runs that have only the
   * faults in `parts`, and other random delays. Both are 0 if this was not tried.
   */
  readonly again: { readonly times: number; readonly of: number };
  /**
   * The fraction of the clients' wait that remained in runs without the faults and requests in `parts`, from
   * 0 to 1.
   */
  readonly left: number;
  /**
   * Changes of one setting, each of which alone would have prevented the clients' wait despite the faults in
   * `parts`.
   */
  readonly remedies: readonly Variation[];
}
