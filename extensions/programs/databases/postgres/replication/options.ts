import type { Duration } from '../../../../../sim/index.ts';
import { microsOfText } from '../../../../../sim/index.ts';

/** The options of {@link postgres} for replication. */
export interface PostgresReplicaOptions {
  /**
   * The name of the PostgreSQL node of which this node is a read-only standby. The schema is copied from that
   * node.
   */
  readonly replicaOf?: string;
  /**
   * The maximum time by which the standby lags behind a commit, in addition to network delay. The seed draws
   * each lag. Default: `'100ms'`.
   */
  readonly lag?: Duration;
  /** Whether the primary acknowledges a commit only after this standby has received it. Default: `false`. */
  readonly synchronous?: boolean;
  /**
   * How long the primary must be unreachable until this standby is promoted and takes over its host name. Default: never.
   */
  readonly failover?: Duration;
  /** Whether standbys may connect to this node. Only needed in a script, which starts its standbys later. */
  readonly replicas?: boolean;
}

/** The options of a standby. Times are in microseconds. */
export interface StandbySettings {
  readonly replicaOf: string;
  readonly maxLag: number;
  readonly isSynchronous: boolean;
  /**
   * How long the primary must be unreachable before a promotion, or null if the standby is never promoted.
   */
  readonly failoverAfter: number | null;
}

/**
 * Validates the replication options and returns the standby's settings, or null for a primary.
 *
 * @throws {TypeError} if the options contradict each other
 */
export function standbySettings(options: PostgresReplicaOptions): StandbySettings | null {
  const { replicaOf, lag = '100ms', synchronous = false, failover } = options;
  const firstGiven = (names: readonly string[]): string | undefined =>
    names.find((name) => Reflect.get(options, name) !== undefined);
  if (replicaOf === undefined) {
    const misplaced = firstGiven(['lag', 'synchronous', 'failover']);
    if (misplaced !== undefined)
      throw new TypeError(`postgres: ${misplaced} is an option of a standby, which has replicaOf`);
    return null;
  }
  if (typeof replicaOf !== 'string')
    throw new TypeError("postgres: replicaOf must be the name of a node, such as 'db'");
  const misplaced = firstGiven(['database', 'schema', 'migrate', 'replicas']);
  if (misplaced !== undefined)
    throw new TypeError(`postgres: ${misplaced} is an option of the primary, not of its standby`);
  const micros = (name: string, duration: string): number => microsOfText(`postgres: ${name}`, duration, 1);
  return {
    replicaOf,
    maxLag: micros('lag', lag),
    isSynchronous: synchronous,
    failoverAfter: failover === undefined ? null : micros('failover', failover),
  };
}
