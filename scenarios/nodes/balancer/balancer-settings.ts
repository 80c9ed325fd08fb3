import { MILLISECOND, SECOND } from '../../../sim/index.ts';
import type { Micros } from '../../../sim/index.ts';

/**
 * The balancer's modes. In `tcp` mode, a client's connection stays with one server. In `http` mode, every
 * request goes to a server that is up.
 */
export const BALANCER_MODES = ['tcp', 'http'] as const;

/** One of {@link BALANCER_MODES}. */
export type BalancerMode = (typeof BALANCER_MODES)[number];

/**
 * The kinds of health check: an HTTP request to which only the leader responds with 200, or just a TCP
 * connection.
 */
export const BALANCER_CHECKS = ['http', 'tcp'] as const;

/**
 * The algorithms of HAProxy's `balance`, which chooses a server for a connection. With equal weights,
 * `static-rr` is `roundrobin`.
 */
export const BALANCE_ALGORITHMS = [
  'roundrobin',
  'static-rr',
  'leastconn',
  'first',
  'source',
  'random',
] as const;

/**
 * One of {@link BALANCE_ALGORITHMS}. `random` may specify the number of servers that it draws, as in
 * `random(3)`.
 */
export type BalanceAlgorithm = (typeof BALANCE_ALGORITHMS)[number] | `random(${number})`;

/** The number of servers that HAProxy's `random` draws by default. */
export const RANDOM_DRAWS = 2;

/** HAProxy's default for `retries`. */
export const DEFAULT_RETRIES = 3;

/** Returns the `N` of `random(N)`, or null for any other algorithm. */
export function drawsOf(algorithm: string): number | null {
  const [, draws] = /^random\(([1-9]\d?)\)$/.exec(algorithm) ?? [];
  return draws === undefined ? null : Number(draws);
}

/** The settings of an HAProxy backend, which apply to all its servers. Durations are in microseconds. */
export interface BalancerSettings {
  /** The interval from the end of a check to the start of the next. */
  readonly inter: Micros;
  /**
   * The check interval while a server is in transition between up and down, or has not been checked. Default:
   * `inter`.
   */
  readonly fastinter?: Micros;
  /** The check interval while a server is down. Default: `inter`. */
  readonly downinter?: Micros;
  /** The number of consecutive failed checks after which a server is marked down. */
  readonly fall: number;
  /** The number of consecutive passed checks after which a server is marked up. */
  readonly rise: number;
  /**
   * HAProxy's `timeout check`: the time for the response once the server is connected. By default, the whole
   * check may take `inter`.
   */
  readonly timeout?: Micros;
  /**
   * HAProxy's `timeout connect`: the time for opening a client's connection to a server. It applies to checks only if
   * `timeout` is set, and is then capped at `inter`. It also limits the delay of a retry.
   */
  readonly connectTimeout?: Micros;
  /**
   * Set if each new connection to a server begins with handshakes. Otherwise checks connect in one round trip, and
   * clients in none.
   */
  readonly handshakes?: true;
  /** HAProxy's `check-ssl`: whether checks use TLS. Default: all but plain checks do. */
  readonly checkSsl?: boolean;
  /** HAProxy's `ssl` on a server: whether the balancer opens TLS in place of the client. Default: in `http` mode. */
  readonly ssl?: boolean;
  readonly mode: BalancerMode;
  /**
   * Set for a plain `check` without `option httpchk`, which any server that accepts connections passes. By
   * default, only the leader passes.
   */
  readonly check?: 'tcp';
  /** The balancing algorithm. Default: `roundrobin`. */
  readonly balance?: Exclude<(typeof BALANCE_ALGORITHMS)[number], 'roundrobin' | 'static-rr'>;
  /**
   * The number of servers that `random` draws before it picks the least busy. Default: {@link RANDOM_DRAWS}.
   */
  readonly draws?: number;
  /**
   * HAProxy's `on-marked-down shutdown-sessions`. By default, clients stay connected to a server that is
   * marked down.
   */
  readonly shutdownSessions?: true;
  /** The number of further attempts after a client's connection was refused or has timed out. Default: {@link DEFAULT_RETRIES}. */
  readonly retries?: number;
  /**
   * HAProxy's `option redispatch`: every Nth retry chooses the server again. A negative number counts from the last
   * retry. Default: 0, none does.
   */
  readonly redispatch?: number;
}

/** The health check settings that a named profile in {@link BALANCER_PROFILES} defines. */
type BalancerProfile = Pick<BalancerSettings, 'inter' | 'fall' | 'rise'>;

/** HAProxy's defaults, and a profile that fails over within seconds. */
export const BALANCER_PROFILES = {
  standard: { inter: 2 * SECOND, fall: 3, rise: 2 },
  fast: { inter: 500 * MILLISECOND, fall: 2, rise: 1 },
} as const satisfies Readonly<Record<string, BalancerProfile>>;

/** The path that health checks request. Only the leader responds with 200 (requirement S3.3). */
export const CHECK_TARGET = '/health-checks/controller/raft';

/** The HAProxy option that closes the connections to a server when it is marked down. */
export const SHUTDOWN_SESSIONS = 'on-marked-down shutdown-sessions';
