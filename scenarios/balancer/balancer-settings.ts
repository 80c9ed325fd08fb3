import { MILLISECOND, SECOND } from '../../sim/index.ts';
import type { Micros } from '../../sim/index.ts';

/** tcp: a client's connection stays with one server. http: every request goes to a server that is up. */
export const BALANCER_MODES = ['tcp', 'http'] as const;

/** One of {@link BALANCER_MODES}. */
export type BalancerMode = (typeof BALANCER_MODES)[number];

/** What a check is: an HTTP request that the leader alone answers with 200, or no more than a connection. */
export const BALANCER_CHECKS = ['http', 'tcp'] as const;

/** How HAProxy's `balance` chooses a server for a connection. With equal weights, `static-rr` is `roundrobin`. */
export const BALANCE_WORDS = ['roundrobin', 'static-rr', 'leastconn', 'first', 'source', 'random'] as const;

/** One of {@link BALANCE_WORDS}; `random` may have the number of servers that it draws, as in `random(3)`. */
export type BalanceWord = (typeof BALANCE_WORDS)[number] | `random(${number})`;

/** HAProxy's default: `random` is `random(2)`. */
export const RANDOM_DRAWS = 2;

/** How many servers a `balance: random(N)` draws; null for another word. */
export function drawsOf(word: string): number | null {
  const [, draws] = /^random\(([1-9]\d?)\)$/.exec(word) ?? [];
  return draws === undefined ? null : Number(draws);
}

/** The settings of a backend in HAProxy's words, the same for all of its servers. Durations are microseconds. */
export interface BalancerSettings {
  /** From the end of a check to the start of the next. */
  readonly inter: Micros;
  /** The same while a server is changing between up and down, or has not been checked; absent: `inter`. */
  readonly fastinter?: Micros;
  /** The same while a server is down; absent: `inter`. */
  readonly downinter?: Micros;
  /** As many checks in a row must fail before a server is down. */
  readonly fall: number;
  /** As many checks in a row must pass before a server is up. */
  readonly rise: number;
  /** `timeout check`: a server that is connected answers within this; absent: a whole check may take as long as `inter`. */
  readonly timeout?: Micros;
  /** `timeout connect`, which limits checks only beside a `timeout`, and then `inter` does, too. */
  readonly connectTimeout?: Micros;
  readonly mode: BalancerMode;
  /** A plain `check` without `option httpchk`: a server that takes connections passes. Absent: it must be the leader. */
  readonly check?: 'tcp';
  /** Absent: `roundrobin`. */
  readonly balance?: Exclude<(typeof BALANCE_WORDS)[number], 'roundrobin' | 'static-rr'>;
  /** So many servers `random` draws, of which it takes the least busy; absent: {@link RANDOM_DRAWS}. */
  readonly draws?: number;
  /** `on-marked-down shutdown-sessions`; absent: clients stay connected to a server that is marked down. */
  readonly shutdownSessions?: true;
}

/** What a profile settles. */
type BalancerProfile = Pick<BalancerSettings, 'inter' | 'fall' | 'rise'>;

/** HAProxy's defaults, and a profile that fails over within seconds. */
export const BALANCER_PROFILES = {
  standard: { inter: 2 * SECOND, fall: 3, rise: 2 },
  fast: { inter: 500 * MILLISECOND, fall: 2, rise: 1 },
} as const satisfies Readonly<Record<string, BalancerProfile>>;

/** The path that the checks ask for: 200 from the leader alone (requirement S3.3). */
export const CHECK_TARGET = '/health-checks/controller/raft';

/** What closes the connections to a server that is marked down. */
export const SHUTDOWN_SESSIONS = 'on-marked-down shutdown-sessions';
