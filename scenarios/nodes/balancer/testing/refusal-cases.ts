import { MILLISECOND } from '../../../../sim/index.ts';
import type { BalancerSettings } from '../balancer-settings.ts';

/** A client that connects through `balance first` to three servers, of which some are killed but still marked up. */
export interface RefusalCase {
  /** The settings, for the real HAProxy and for the simulated one. */
  readonly lines: readonly string[];
  readonly settings: Partial<BalancerSettings>;
  /** The number of servers, from the first, that are marked up. `killed` counts from the first too. */
  readonly up: number;
  readonly killed: number;
  /** The server that the client reaches, or null if its connection is closed, and the time until then. */
  readonly outcome: { readonly server: string | null; readonly afterMs: number };
}

const closed = (afterMs: number): RefusalCase['outcome'] => ({ server: null, afterMs });

/** The cases in which the real HAProxy and the simulated one must agree. */
export const REFUSAL_CASES: readonly RefusalCase[] = [
  { lines: [], settings: {}, up: 1, killed: 1, outcome: closed(3000) },
  { lines: [], settings: {}, up: 3, killed: 1, outcome: closed(3000) },
  { lines: ['retries 0'], settings: { retries: 0 }, up: 1, killed: 1, outcome: closed(0) },
  {
    lines: ['retries 2', 'timeout connect 600ms'],
    settings: { retries: 2, connectTimeout: 600 * MILLISECOND },
    up: 1,
    killed: 1,
    outcome: closed(1200),
  },
  { lines: ['option redispatch 1'], settings: { redispatch: 1 }, up: 1, killed: 1, outcome: closed(3000) },
  ...[1, 2, -1].map((redispatch) => ({
    lines: [`option redispatch ${redispatch}`],
    settings: { redispatch },
    up: 3,
    killed: 1,
    outcome: { server: 'ctrl2', afterMs: 0 },
  })),
  { lines: ['option redispatch'], settings: { redispatch: -1 }, up: 3, killed: 3, outcome: closed(0) },
];
