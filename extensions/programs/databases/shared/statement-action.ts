import type { TracedAction } from '../../../../sim/index.ts';
import { shorten } from '../../runtime/labels/short-text.ts';
import { MessageReader, parseStartupPacket } from '../postgres/messages.ts';
import type { Message } from '../postgres/messages.ts';
import { shortenStatements } from './short-statement.ts';
import { notificationsIn, resultsIn, statementsIn } from '../postgres/statements.ts';
import { touchedBy } from './touched-rows.ts';

/**
 * A trace action that records a database statement: the tables or keys that it read and changed, and its
 * result.
 */
export interface StatementAction {
  readonly kind: 'statement';
  readonly reads: readonly string[];
  readonly changes: readonly string[];
  readonly result: string;
  /** The number of the statement's transaction. Absent if the client has not begun one. */
  readonly transaction?: number;
  /** Whether the statement waits for a lock or ends its transaction. Absent if it does neither. */
  readonly then?: 'waits' | 'ends';
  /**
   * The statement's text if it was prepared earlier, in which case the client's message has only a name and
   * values.
   */
  readonly prepared?: string;
  /** The statement's text if it has waited, and so ends in another step than that of its message. */
  readonly waited?: string;
  /** Set on a write outside any transaction, while another session of the same client has one open. */
  readonly isBesideTransaction?: true;
}

/** How a statement has run. Each flag is false by default. */
interface StatementContext extends TransactionContext {
  readonly isPrepared?: boolean;
  readonly hasWaited?: boolean;
  /** Whether another session of the same client is in a transaction. */
  readonly hasOtherTransaction?: boolean;
}

/** The transaction that a statement belongs to. */
export type TransactionContext = Pick<StatementAction, 'transaction' | 'then'>;

/** Whether a trace action is a database statement. */
export function isStatementAction(action: object): action is StatementAction {
  return 'kind' in action && action.kind === 'statement';
}

/** Whether a trace action is a statement that the server rejected with an error. */
export function isRejected(action: object): boolean {
  return isStatementAction(action) && action.result.startsWith('the error ');
}

/** Matches the command tag of a write that affected no rows. */
const UNCHANGED = /^(?:INSERT 0|UPDATE|DELETE|MERGE) 0$/;

/** Returns the trace action for a statement, with the rows that it reads and changes. */
export function statementAction(
  statement: string,
  result: string,
  { isPrepared = false, hasWaited = false, hasOtherTransaction = false, ...within }: StatementContext = {},
): TracedAction {
  const touched = touchedBy(statement);
  const effectiveAccess = ({ reads, changes }: typeof touched.rows): typeof touched.rows =>
    UNCHANGED.test(result)
      ? { reads: [...new Set([...reads, ...changes])], changes: [] }
      : { reads, changes };
  const tables = effectiveAccess(touched.tables);
  const isLoneWrite = within.transaction === undefined && tables.changes.length > 0;
  const did = {
    kind: 'statement',
    ...tables,
    result,
    ...within,
    ...(isPrepared && { prepared: shortenStatements([statement]) }),
    ...(hasWaited && { waited: shortenStatements([statement]) }),
    ...(isLoneWrite && hasOtherTransaction && { isBesideTransaction: true }),
  } satisfies StatementAction;
  return { did, ...partOf(within), ...(within.then !== 'ends' && effectiveAccess(touched.rows)) };
}

function partOf({ transaction }: TransactionContext): Pick<TracedAction, 'of'> {
  return transaction === undefined ? {} : { of: `transaction ${transaction}` };
}

/** Returns the trace action for a statement that waits for another transaction's lock. */
export function lockWaitAction(transaction: number | null): TracedAction {
  const of = transaction === null ? {} : { transaction };
  return {
    did: {
      kind: 'statement',
      reads: [],
      changes: [],
      result: '',
      ...of,
      then: 'waits',
    } satisfies StatementAction,
  };
}

/** Formats a statement action as the text that follows the node's name in the trace. */
export function formatStatement(action: StatementAction): string | undefined {
  const { reads, changes, result, transaction, then } = action;
  const subject = transaction === undefined ? '' : `transaction ${transaction} `;
  if (then === 'waits') return `${subject}waits for a lock`;
  if (then === 'ends') return `${subject}ends: ${result}`;
  const parts = [
    ...(changes.length > 0 ? [`changes ${changes.join(', ')}`] : []),
    ...(reads.length > 0 ? [`reads ${reads.join(', ')}`] : []),
  ];
  const where = action.isBesideTransaction ? ' outside any transaction' : '';
  const text = action.prepared ?? action.waited;
  if (text !== undefined) return `${subject}executes ${text}${where}: ${shorten(result)}`;
  return parts.length === 0 ? undefined : shorten(`${subject}${parts.join(' and ')}${where}: ${result}`);
}

/** Matches a sequence of client message types. The next pattern matches server message types. */
const FRONTEND_MESSAGES = /^[QPBDECSHFX]+$/;
const BACKEND_MESSAGES = /^[12CDEGHIKNRSTWZnst3Adc]+$/;
/** Matches the message types with which a client copies rows into a table. */
const COPY_MESSAGES = /^d+[cf]?$|^[cf]$/;

/**
 * Formats PostgreSQL protocol messages for the trace. Returns null if the bytes belong to another protocol.
 */
export function formatConversation(bytes: Buffer): string | null {
  const messages = wholeMessages(bytes);
  if (messages === null) return formatStartupPacket(bytes) ?? formatTruncated(bytes);
  const kinds = messages.map(({ kind }) => kind).join('');
  if (kinds === 'X') return 'a disconnect';
  // Both sides use the types C, D, E, H and S, but only a client's messages end with Q, S, H or F.
  if (FRONTEND_MESSAGES.test(kinds) && /[QSHF]$/.test(kinds)) {
    const statements = statementsIn(messages);
    return statements.length === 0 ? 'a statement to prepare' : shortenStatements(statements);
  }
  if (COPY_MESSAGES.test(kinds)) return 'rows to copy';
  if (!BACKEND_MESSAGES.test(kinds)) return null;
  const results = [...notificationsIn(messages), ...resultsIn(messages)];
  if (results.length > 0) return results.join('; ');
  return kinds.startsWith('R') ? 'a login confirmation' : 'the rest of a response';
}

function wholeMessages(bytes: Buffer): readonly Message[] | null {
  const messages = new MessageReader().take(bytes);
  const length = messages.reduce((sum, { body }) => sum + body.length + 5, 0);
  return messages.length > 0 && length === bytes.length ? messages : null;
}

/**
 * Formats the start of a statement that did not fit into one segment. Its length begins with a zero byte,
 * which distinguishes it from text such as `PUT /items`.
 */
function formatTruncated(bytes: Buffer): string | null {
  const [, kind, text = ''] = /^([PQ])\0[^]{3}([^]*)$/.exec(bytes.toString('latin1')) ?? [];
  if (kind === undefined || bytes.readUInt32BE(1) < bytes.length) return null;
  // In a Parse message, the statement's name precedes its text.
  const statement = kind === 'Q' ? text : text.slice(text.indexOf('\0') + 1);
  const isText = /^\s*[a-z(-][^\0]*$/i.test(statement);
  return isText ? `the start of ${shorten(Buffer.from(statement, 'latin1').toString())}` : null;
}

function formatStartupPacket(bytes: Buffer): string | null {
  const found = parseStartupPacket(bytes);
  if (found === null || found.rest.length > 0) return null;
  if (found.packet.kind === 'tls') return 'a TLS request';
  if (found.packet.kind !== 'start') return null;
  const { user, database = user } = found.packet.settings;
  return user === undefined ? null : `a login request of ${user} for ${database}`;
}
