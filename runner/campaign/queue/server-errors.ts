import { CommandError, messageOf } from '../../host/command-error.ts';
import type { QueueAddress } from '../../backend/queue-address.ts';
import { withoutPasswords } from '../../backend/queue-address.ts';

/**
 * What an error of a request says about the server:
 *
 * - `lost`: there was no reply.
 * - `temporary`: the server has replied with a condition that can end by itself.
 * - `permanent`: it has refused the request, and would do so again.
 */
export type ServerErrorKind = 'lost' | 'temporary' | 'permanent';

/** Redis's replies while it starts, fails over, or lacks memory, disk space or connections. A script quotes them. */
const TEMPORARY_IN_REDIS =
  /\b(?:LOADING|BUSY|OOM|MISCONF|READONLY|MASTERDOWN|NOREPLICAS|TRYAGAIN|UNBLOCKED)\b|max number of clients/;

/**
 * PostgreSQL's codes for a connection failure, a rolled back transaction, a lack of resources, a shutdown or a cancelled
 * statement, a read-only standby, and a lock that is not available.
 */
const TEMPORARY_IN_POSTGRES = /^(?:08|40|53|57(?!P04)|25006|55P03)/;

const REQUIREMENTS = {
  redis:
    'A queue needs a Redis server that is not in cluster mode, and a user with +@all -@admin for all keys that begin with bull:lockstep.',
  postgres: 'A queue needs a PostgreSQL user that may create the schema bullmq, and use everything in it.',
} as const;

/** Classifies the error of a request, or of a connection. */
export function serverErrorKind(error: unknown): ServerErrorKind {
  if (!(error instanceof Error)) return 'lost';
  if (error.name === 'ReplyError') return TEMPORARY_IN_REDIS.test(error.message) ? 'temporary' : 'permanent';
  if ('severity' in error && 'code' in error)
    return TEMPORARY_IN_POSTGRES.test(String(error.code)) ? 'temporary' : 'permanent';
  return error.cause === undefined ? 'lost' : serverErrorKind(error.cause);
}

/** The server refuses what a queue needs. The results so far stay in the queue. */
export class QueueRefusal extends CommandError {
  constructor({ shown, engine }: QueueAddress, error: unknown) {
    const notes = serverErrorKind(error) === 'permanent' ? [REQUIREMENTS[engine]] : [];
    super('usage', `--queue: cannot use ${shown}: ${reasonOf(error)}`, { notes });
  }
}

/** Returns an error's message without passwords, or its code for a network error that has no message. */
export function reasonOf(error: unknown): string {
  if (error instanceof AggregateError && error.errors.length > 0) return reasonOf(error.errors[0]);
  const message = messageOf(error);
  return withoutPasswords(
    message === '' && error instanceof Error && 'code' in error ? String(error.code) : message,
  );
}
