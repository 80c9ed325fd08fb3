import type { NodeIndex } from '../../../sim/index.ts';
import type { Operation, Reply } from './protocols/protocol.ts';

/** An operation that a user's program has sent to a server, with the server's reply. */
export interface Call {
  readonly client: NodeIndex;
  /** For SQLite, this is the client itself. */
  readonly server: NodeIndex;
  /** The id of the TCP connection, or null for SQLite. */
  readonly connection: string | null;
  readonly kind: ServerKind;
  readonly operation: Operation;
  readonly reply: Reply;
  /** The operation without its values, in lower case. A commit has the last write of its transaction: `commit of update …`. */
  readonly pattern: string;
  /** Whether it has found or changed anything. A poll without work has no result. */
  readonly hasResult: boolean;
  /** The writes that it has made permanent: itself, or those of the transaction that it commits. */
  readonly committed: readonly Write[];
  /** The numbers of the events in which the server received it, and replied. */
  readonly receivedIn: number;
  readonly repliedIn: number;
}

/** The kinds of server that a program can call. */
export type ServerKind = 'postgres' | 'mariadb' | 'sqlite' | 'mongodb' | 'redis' | 'http' | 'smtp';

/** An operation that has changed data. */
export type Write = Pick<Call, 'operation' | 'reply'>;

/** Matches a date with a time of day, and a Unix time in seconds or finer units. */
const TIME = /\d{4}-\d\d-\d\d[T ][\d:.]+|\b1\d{9,}(?:\.\d+)?/g;

/** Returns a text that is the same for the repetitions of a heartbeat: the operation and its result, without times. */
export function fingerprintOf({ operation, reply }: Write): string {
  return `${operation.text} ${reply.result}`.replace(TIME, '');
}

/** Whether two calls of one pattern are about the same work. Without returned rows, only their texts can show that. */
export function haveSameResult(one: Call, other: Call): boolean {
  // Redis returns the name of a queue with its item.
  const keysOf = ({ kind, operation, reply }: Call): readonly string[] =>
    (reply.rows?.keys ?? []).filter((key) => kind !== 'redis' || !operation.text.split(' ').includes(key));
  const keys = keysOf(one);
  return keys.length === 0
    ? fingerprintOf(one) === fingerprintOf(other)
    : keysOf(other).some((key) => keys.includes(key));
}

/** Follows the transaction of one connection, to turn its operations and their replies into calls. */
export class CallSequence {
  private readonly ends: Pick<Call, 'client' | 'server' | 'connection' | 'kind'>;
  private readonly uncommitted: Write[] = [];

  constructor(ends: CallSequence['ends']) {
    this.ends = ends;
  }

  next(operation: Operation, reply: Reply, receivedIn: number, repliedIn: number): Call {
    const { rows, isError, isInTransaction } = reply;
    const hasRows = !isError && (rows === undefined || rows.changed > 0 || rows.keys.length > 0);
    if (hasRows && operation.writes.length > 0) this.uncommitted.push({ operation, reply });
    const ended = isInTransaction ? [] : this.uncommitted.splice(0);
    // PostgreSQL responds like this to the commit of a transaction that has failed.
    const isUndone =
      isError ||
      operation.ends === 'rollback' ||
      (operation.ends === 'commit' && reply.result === 'ROLLBACK');
    const committed = isUndone ? [] : ended;
    const last = operation.ends === 'commit' && operation.writes.length === 0 ? committed.at(-1) : undefined;
    return {
      ...this.ends,
      operation,
      reply,
      pattern: last === undefined ? patternOf(operation) : `commit of ${patternOf(last.operation)}`,
      hasResult: hasRows || committed.length > 0,
      committed,
      receivedIn,
      repliedIn,
    };
  }
}

/** Returns the text by which the calls of one place in a program are recognized. */
export function patternOf({ shape, pattern = shape }: Operation): string {
  return pattern.toLowerCase().replace(/\s+/g, ' ');
}
